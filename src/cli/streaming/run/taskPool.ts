/**
 * Runs `count` tasks, at most `slots` at a time, and returns their results in order. A task gets the number of its
 * slot. The first failure aborts `controller`, and is thrown when the other running tasks have ended.
 */
export async function runTasksInSlots<T>(
  count: number,
  slots: number,
  controller: AbortController,
  runTask: (task: number, slot: number) => Promise<T>,
): Promise<T[]> {
  const results: T[] = []
  let nextTask = 0
  const fillSlot = async (slot: number) => {
    try {
      while (nextTask < count && !controller.signal.aborted) {
        const task = nextTask++
        results[task] = await runTask(task, slot)
      }
    } catch (error) {
      controller.abort(error)
    }
  }
  await Promise.all(Array.from({ length: slots }, (_, slot) => fillSlot(slot)))
  controller.signal.throwIfAborted()
  return results
}

const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Calls `cleanUp` if this process is interrupted or exits. Returns a function that cancels the arrangement. */
export function cleanUpOnTermination(cleanUp: () => void): () => void {
  const cancel = () => {
    for (const name of TERMINATION_SIGNALS) process.off(name, onSignal)
    process.off('exit', cleanUp)
  }
  const onSignal = (name: NodeJS.Signals) => {
    try {
      cleanUp()
    } finally {
      cancel()
      // Ending by the same signal tells a calling shell script to stop too.
      process.kill(process.pid, name)
    }
  }
  for (const name of TERMINATION_SIGNALS) process.on(name, onSignal)
  process.on('exit', cleanUp)
  return cancel
}
