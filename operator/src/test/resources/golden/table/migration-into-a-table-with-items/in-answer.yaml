invalid: A migration needs an empty table.
