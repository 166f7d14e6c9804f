import { createArray } from '../../../engine/text/collections.ts'

/**
 * Runs `count` tasks, at most `slots` at a time, and returns their results in order. Each task receives the index of
 * the slot that it runs in. If a task fails, this function aborts `controller`, waits for the other running tasks, and
 * throws the first error.
 */
export async function runTasksWithConcurrencyLimit<T>(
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
  await Promise.all(createArray(slots, (slot) => fillSlot(slot)))
  controller.signal.throwIfAborted()
  return results
}

const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Calls `cleanUp` if this process is interrupted or exits. Returns a function that unregisters `cleanUp`. */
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
      // Raise the signal again. A calling shell script then sees that this process was interrupted, and also stops.
      process.kill(process.pid, name)
    }
  }
  for (const name of TERMINATION_SIGNALS) process.on(name, onSignal)
  process.on('exit', cleanUp)
  return cancel
}
