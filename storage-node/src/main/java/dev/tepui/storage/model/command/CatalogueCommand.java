package dev.tepui.storage.model.command;

/** A command that only the catalogue's group applies. */
public sealed interface CatalogueCommand extends Command
        permits CatalogueCommands.OfCatalogue,
                PoolCommands.OfPool,
                SplitCommands.BeginSplit,
                SplitCommands.FinishSplit,
                SplitCommands.OfAllGroups,
                RecoveryCommands.FinishRecovery,
                BackupCommands.OfBackups,
                RestoreCommands.StageRestore,
                RestoreCommands.AdvanceRestore,
                RestoreCommands.SetReplacedSinks,
                DeletionCommands.OfDeletionState,
                RegionCommands.OfJoining,
                MigrationCommands.OfMigrationState {}
