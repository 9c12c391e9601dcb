plan: Keep
