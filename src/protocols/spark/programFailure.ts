/** The reason why a Spark program ended before its last action. */
export type SparkProgramFailure =
  | { readonly kind: 'driverCrashed' }
  | { readonly kind: 'taskFailed'; readonly partition: number; readonly stage: number; readonly times: number }

/** Returns the text of the field `failure` in a run's result. */
export function formatSparkProgramFailure(failure: SparkProgramFailure): string {
  if (failure.kind === 'driverCrashed') return 'the driver crashed'
  return `task ${failure.partition} of stage ${failure.stage} failed ${failure.times} times`
}
