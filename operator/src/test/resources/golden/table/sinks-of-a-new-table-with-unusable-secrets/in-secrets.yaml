billing: The Secret billing does not exist.
orders-mail-runtime: The Secret orders-mail-runtime belongs to another sink.
