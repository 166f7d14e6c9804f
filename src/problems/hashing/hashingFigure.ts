import { formatHashRingServers, type HashRingServer } from '../../protocols/dht/hashRingInput.ts'
import { drawIdentifierRing } from '../chord/ringFigure.ts'
import { figureColorOfItem } from '../figure.ts'
import { type HashingExerciseAnswer, sortedServerPositions } from './solveHashing.ts'

/** A long name keeps its first and last character, so that "cache1" and "cache2" still differ. */
const abbreviate = (name: string) => name.replace(/^(.).{2,}(.)$/u, '$1$2')

/** Draws the ring after the change, with each range in the color of its server. */
export function drawHashingExercise(size: number, answer: HashingExerciseAnswer) {
  const { change, serversBefore, serversAfter, rows, movedOnRing } = answer
  const servers = change?.kind === 'add' ? serversAfter : serversBefore
  const serverAt = (position: number) => servers.find(({ positions }) => positions.includes(position)) as HashRingServer
  const colorAt = (position: number) => figureColorOfItem(servers.indexOf(serverAt(position)))
  const [live, nodes] = [sortedServerPositions(serversAfter), sortedServerPositions(servers)]
  return drawIdentifierRing({
    ring: { size, nodes },
    description: `The hash ring with servers ${formatHashRingServers(serversAfter)}`,
    styleOfNode: (id) => ({
      text: abbreviate(serverAt(id).name),
      tone: live.includes(id) ? colorAt(id) : 'wrong',
      isDashed: serverAt(id) === change?.server,
    }),
    ranges: live.map((to, i) => ({ from: live.at(i - 1) as number, to, tone: colorAt(to) })),
    keys: rows.map(({ key }) => ({ id: key, tone: movedOnRing.includes(key) ? 'changed' : 'key' })),
    labels: nodes.map((id) => ({ id, text: String(id), isInside: true })),
    legend: [
      ...(rows.length > 0 ? [{ text: 'Boxes are keys', tone: 'key' } as const] : []),
      ...(movedOnRing.length > 0 ? [{ text: 'Moved keys', tone: 'changed' } as const] : []),
    ],
  })
}
