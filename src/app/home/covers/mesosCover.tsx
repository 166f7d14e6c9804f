import type { Frame } from '../../../engine/record/frame.ts'
import { getActiveFrameworkStyles, getFrameworkFill } from '../../../labs/mesos/model/frameworkStyle.ts'
import type { AgentState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { ThumbnailLabel } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const RESOURCES = ['cpus', 'mem_gb'] as const
const BOTTOM = 107
const TALLEST_BAR = 99
const BAR_WIDTH = 24

/** Each agent's CPU and memory as two bars, filled by the tasks that run there. */
function Drawing({ frame }: { frame: Frame }) {
  const world = frame as Frame<MesosNodeState>
  const identities = getActiveFrameworkStyles(world)
  const agents = world.addresses.flatMap((name): [string, AgentState][] => {
    const state = world.state(name)
    return state?.role === 'agent' ? [[String(name), state]] : []
  })
  const scale = TALLEST_BAR / Math.max(...agents.flatMap(([, { total }]) => [total.cpus, total.mem_gb]))
  return (
    <>
      {agents.map(([name, { total, tasks }], i) => (
        <g key={name} transform={`translate(${10 + 68 * i} 0)`}>
          {RESOURCES.map((resource, column) => {
            const bar = (from: number, amount: number) => ({
              x: 28 * column,
              y: BOTTOM - scale * (from + amount),
              width: BAR_WIDTH,
              height: scale * amount,
            })
            const usedBefore = (index: number) => tasks.slice(0, index).reduce((sum, task) => sum + task[resource], 0)
            return (
              <g key={resource}>
                {tasks.map((task, index) => (
                  <rect
                    key={`${task.framework} ${task.task}`}
                    {...bar(usedBefore(index), task[resource])}
                    fill={getFrameworkFill(identities.get(task.framework) ?? { look: 0 })}
                  />
                ))}
                <rect {...bar(0, total[resource])} rx={3} fill="none" stroke="var(--ink-2)" strokeWidth={1.5} />
              </g>
            )
          })}
          <ThumbnailLabel at={{ x: 26, y: 119 }} fontWeight={600}>
            {name}
          </ThumbnailLabel>
        </g>
      ))}
      <path
        d="M12 9h62v9a4 4 0 0 0 0 8v9h-62v-9a4 4 0 0 0 0-8z"
        fill="var(--msg-tint)"
        stroke="var(--msg)"
        strokeWidth={1.75}
        strokeLinejoin="round"
      />
      <ThumbnailLabel at={{ x: 43, y: 22 }} fontFamily="var(--font-code)" fontWeight={700} fill="var(--msg-ink)">
        offer
      </ThumbnailLabel>
    </>
  )
}

/** Both frameworks have accepted an offer and run tasks. */
export const mesosTopicThumbnail: TopicThumbnail = { scenario: 'mesos-two-frameworks', step: 32, Drawing }
