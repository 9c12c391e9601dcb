delete: []
proof: None
