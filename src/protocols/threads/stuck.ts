import { nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { ThreadsState } from './state.ts'
import { type Seen, Survey } from './survey.ts'
import { threadsInWords } from './words.ts'

/** Describes the object or message that a thread is waiting for: "fork 2 (held by P2)". */
export function waitWords({ memory }: Survey, { waitsAt }: Seen): string {
  if (waitsAt === undefined) return 'a message'
  const holder = memory.cells[waitsAt]?.holder
  return holder == null ? `“${waitsAt}”` : `${waitsAt} (held by ${holder})`
}

/** Returns why a run ended with work left. A run that is only waiting for the user to pick a thread is not stuck. */
export function stuck(world: World<ThreadsState>): StuckWork[] {
  const survey = new Survey(world)
  const { deadlocked, deadlockCycle, ready } = survey
  if (deadlockCycle.length > 1)
    return [{ says: say`Deadlock: threads ${threadsInWords(deadlockCycle)} wait for each other in a cycle` }]
  if (deadlocked.length > 0) {
    const waits = survey.threads
      .filter(({ name }) => deadlocked.includes(name))
      .flatMap(
        (seen, i): Sentence =>
          say`${i === 0 ? '' : ', '}${nodeSegment(seen.name)} ${i === 0 ? 'waits ' : ''}for ${waitWords(survey, seen)}`,
      )
    return [{ says: say`Deadlock: ${waits}` }]
  }
  return ready.length > 0 && survey.memory.scheduler === 'chance' && survey.memory.gaveWay.length > 0
    ? [{ says: say`The run stops here, but threads ${threadsInWords(ready)} could keep retrying forever` }]
    : []
}
