# The warnings and conditions that fire neither ScalableAppWarning nor ScalableAppConditionFalse. The value alerts.ignore adds to them.
# False is their healthy state.
- CircuitOpen
- ServingStale
# They have an alert of their own.
- ArchiveHealthy
- AutoscalingActive
- BackupReady
- CanaryReady
- JobsSucceeded
- Ready
- RehearsalPassed
- ShardsBackedUp
- AtMaxReplicas
- BalancerNearlyFull
- BrokerClientsNearLimit
- BucketClientsNearLimit
- CacheClientsNearLimit
- EdgeNearlyFull
- GeneratedSecretMissing
- MultixactsRunningOut
- PoolerClientsNearLimit
- RestartOverdue
- SequenceRunningOut
- TransactionIdsRunningOut
# It is advice about the manifest, which `check` gives.
- NoResourceRequests
