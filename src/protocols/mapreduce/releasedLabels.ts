/**
 * The milestone labels of an earlier version (commit c050a76). Saved scenarios refer to milestones by these labels, so
 * they must never change.
 */
export const LEGACY_MAPREDUCE_MILESTONE_LABELS = {
  inputWritten: () => 'written to HDFS',
  backupTask: (task: string) => `backup of ${task}`,
  rerunTask: (task: string) => `${task} runs again`,
  mapsDone: () => 'maps done',
  mapsDoneAgain: () => 'maps done again',
  shuffleDone: () => 'shuffle done',
  reduceDone: (reducer: number) => `r${reducer} done`,
  jobDone: () => 'job done',
  jobFailed: () => 'job failed',
  rerunJob: () => 'job runs again',
  slowDown: (worker: string) => `${worker} is slow`,
  speedUp: (worker: string) => `${worker} is fast again`,
  workerFailed: (worker: string) => `${worker} fails`,
  fileWritten: (file: string) => `${file} written`,
  recordAppended: (file: string) => `appended to ${file}`,
  markDead: (...datanodes: string[]) => `${datanodes.join(', ')} given up`,
  markAlive: (datanode: string) => `${datanode} is back`,
  fullyReplicated: () => 'all copied',
  balanced: () => 'balanced',
  nothingToBalance: () => 'nothing to balance',
}
