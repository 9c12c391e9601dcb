unreachable: true
