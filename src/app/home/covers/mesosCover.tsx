import { range } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import { minOverItems } from '../../../engine/text/collections.ts'
import { getActiveFrameworkStyles, getFrameworkColors } from '../../../labs/mesos/model/frameworkStyle.ts'
import type { AgentState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { ThumbnailLabel } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const RESOURCES = ['cpus', 'mem_gb'] as const
/** The distance between two cells. One cell is 1 CPU or 1 GB. */
const PITCH = 15
/** The number of cells that fit in a row. The first agent that fits is drawn. */
const MAX_CELLS = 8

/** An agent's cells, filled by the tasks of two frameworks, above the offer that consists of its free cells. */
function Drawing({ frame }: { frame: Frame }) {
  const world = frame as Frame<MesosNodeState>
  const identities = getActiveFrameworkStyles(world)
  const name = world.addresses.find((address) => {
    const state = world.state(address)
    return state?.role === 'agent' && RESOURCES.every((kind) => state.total[kind] <= MAX_CELLS)
  }) as string
  const { total, tasks } = world.state(name) as AgentState
  const fills = RESOURCES.map((kind) =>
    tasks.flatMap((task) => range(task[kind]).map(() => getFrameworkColors(identities.get(task.framework)).line)),
  )
  const cell = (x: number, y: number, fill = 'var(--msg-tint)') => (
    <rect
      key={`${x} ${y}`}
      x={x}
      y={y}
      width={PITCH - 3}
      height={PITCH - 3}
      rx={2.5}
      fill={fill}
      stroke={fill === 'var(--msg-tint)' ? 'var(--msg)' : fill}
    />
  )
  const freeX = 76 + PITCH * minOverItems(fills, ({ length }) => length)
  return (
    <>
      <rect x={5} y={6} width={200} height={62} rx={9} fill="var(--paper)" stroke="var(--ink-2)" strokeWidth={1.5} />
      <rect x={freeX - 3} y={11} width={200 - freeX - 1} height={76} rx={3} fill="var(--msg-tint)" />
      <ThumbnailLabel at={{ x: 39, y: 28 }} fontWeight={650} fill="var(--ink)">
        Agent {name}
      </ThumbnailLabel>
      {/* The names are left out, because the chapter and the lab's scenario use different frameworks. */}
      <ThumbnailLabel at={{ x: 120, y: 56 }} fontWeight={600} fill="var(--ink-2)">
        {identities.size} frameworks
      </ThumbnailLabel>
      <path
        d="M104 82h95q6 0 6 6v9a5 5 0 0 0 0 10v9q0 6-6 6h-95q-6 0-6-6v-9a5 5 0 0 0 0-10v-9q0-6 6-6z"
        fill="var(--paper)"
        stroke="var(--msg)"
        strokeWidth={1.5}
      />
      <ThumbnailLabel at={{ x: 133, y: 102 }} fontWeight={650} fill="var(--msg-ink)">
        Offer
      </ThumbnailLabel>
      {RESOURCES.flatMap((kind, row) =>
        range(total[kind]).flatMap((i) => {
          const [x, fill] = [76 + i * PITCH, fills[row]?.[i]]
          return [cell(x, 15 + row * PITCH, fill), fill === undefined && cell(x, 88.5 + row * PITCH)]
        }),
      )}
    </>
  )
}

/** Both frameworks have accepted an offer and run tasks. */
export const mesosTopicThumbnail: TopicThumbnail = { scenario: 'mesos-two-frameworks', step: 32, Drawing }
