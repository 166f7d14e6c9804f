import { pickRandomNodesToCrash } from '../../protocols/dht/liveNodes.ts'
import { performAction } from '../../store/session/performAction.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'

/** Crashes a percentage of the live nodes after the current step. Returns whether the action was applied. */
export function crashRandomNodes(percent: number, seed: number): boolean {
  const frame = getRunOfMainSession()?.frame
  if (frame === undefined) return false
  // Each node crashes in its own step. Go to the last of these steps, when all of the nodes are down.
  return performAction({ do: 'failPart', percent, seed }, pickRandomNodesToCrash(frame, percent, seed).length)
}
