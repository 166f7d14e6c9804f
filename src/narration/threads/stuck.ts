import type { World } from '../../engine/kernel/world.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { type ThreadStatus, ThreadsSnapshot } from '../../protocols/threads/snapshot.ts'
import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { explanation } from '../explanation.ts'
import { nodesInSentence } from '../nodesInSentence.ts'
import { nodeInSentence, say } from '../sentence.ts'

/** Describes the object or message that a thread is waiting for: "fork 2 (held by P2)". */
export function describeWhatThreadWaitsFor({ memory }: ThreadsSnapshot, { waitsAt }: ThreadStatus): string {
  if (waitsAt === undefined) return 'a message'
  const holder = memory.cells[waitsAt]?.holder
  return holder == null ? `“${waitsAt}”` : `${waitsAt} (held by ${holder})`
}

/**
 * Explains why a run ended before all threads had finished. Returns nothing if the user only has to pick the next
 * thread.
 */
export function findStuckThreads(world: World<ThreadsNodeState>): BlockedWorkExplanation[] {
  const snapshot = new ThreadsSnapshot(world)
  const { deadlocked, deadlockCycle, blockedByKilled, killed, ready } = snapshot
  if (deadlockCycle.length > 1)
    return [explanation`Deadlock: threads ${nodesInSentence(deadlockCycle)} wait for each other in a cycle`]
  const describeWaits = (names: readonly string[]) =>
    snapshot.threads
      .filter(({ name }) => names.includes(name))
      .flatMap(
        (thread, i): Sentence =>
          say`${i === 0 ? '' : ', '}${nodeInSentence(thread.name)} ${i === 0 ? 'waits ' : ''}for ${describeWhatThreadWaitsFor(snapshot, thread)}`,
      )
  if (deadlocked.length > 0) return [explanation`Deadlock: ${describeWaits(deadlocked)}`]
  if (blockedByKilled.length > 0) {
    const subject =
      killed.length === 1 ? say`Thread ${nodesInSentence(killed)} was` : say`Threads ${nodesInSentence(killed)} were`
    return [explanation`${subject} killed, and no other thread can continue: ${describeWaits(blockedByKilled)}`]
  }
  return ready.length > 0 && snapshot.memory.scheduler === 'chance' && snapshot.memory.gaveWay.length > 0
    ? [explanation`The run stops here, but threads ${nodesInSentence(ready)} could keep retrying forever`]
    : []
}
