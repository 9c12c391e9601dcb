delete: []
proof: Blocked
