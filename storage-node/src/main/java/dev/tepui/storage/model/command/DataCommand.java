package dev.tepui.storage.model.command;

/** A command that only a data group applies. */
public sealed interface DataCommand extends Command
        permits ItemCommands.OfItem,
                ItemCommands.WriteItems,
                ItemCommands.BulkPutItems,
                TransactionCommands.OfTransaction,
                ChangeLogCommands.OfChangeLog,
                ExpiryCommands.OfExpiry,
                SplitCommands.OfParent,
                RecoveryCommands.ReopenTable,
                ArchiveCommands.OfArchiving,
                RestoreCommands.SealTable,
                DeletionCommands.SetTableAccess,
                DeletionCommands.DropItems,
                RegionCommands.OfRegions,
                MigrationCommands.OfMigratedItems,
                UndoCommands.OfUndo {}
