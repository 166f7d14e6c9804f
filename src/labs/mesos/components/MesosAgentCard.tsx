import { sum } from 'd3-array'
import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { RESOURCE_UNITS } from '../../../protocols/mesos/resources.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { type AgentShape, type ExecutorShape, widthOfMesosTaskChip } from '../layout/nodeShapes.ts'
import { heightOfResourceCells, widthOfResourceCells } from '../layout/resourceCells.ts'
import { stackItems } from '../layout/stack.ts'
import { getFrameworkColors } from '../model/frameworkStyle.ts'
import { formatResourcesInWords, RESOURCE_TITLES } from '../text.ts'
import { getFadingClassOfAgent, MESOS_TITLE, MesosNodeCard, MesosTaskChip } from './figureParts.tsx'
import { ResourceCells } from './ResourceCells.tsx'

/** Shortens “H1 input, H2 input” to “H1, H2 input”, which leaves space for the agent's capacity. */
const REPEATED_LAST_WORD = /( \S+)(?=,.*\1$)/g

/** A truncated list of tasks would name only some of the inputs. */
const fitFileName = (name: string, width: number) =>
  name.endsWith(' input') ? firstTextThatFits([name, 'input'], width, 13) : truncateTextToWidth(name, width, 13)

/** Draws an agent with its name, a row of cells for each resource, and its executors. */
export const MesosAgentCard = memo(function MesosAgentCard({ agent }: { agent: AgentShape }) {
  const { name, place, status, cells, executors, showsTasks, file } = agent
  const { box, padding, titleY, cellsAt, scale, total, executorsY } = place
  const [x, width] = [box.x + padding, box.width - 2 * padding]
  const size = box.height > 100 && width > 240 ? 17 : 14
  const title = truncateTextToWidth(width > 240 ? `Agent ${name}` : name, width, size)
  const titleWidth = estimateTextWidth(title, size) + 10
  const fileName = file && fitFileName(file.replaceAll(REPEATED_LAST_WORD, ''), (width - titleWidth) * 0.6)
  // The lecture's “blue file” keeps the default color, which is blue.
  const fileColor = getFrameworkColors(file === 'blue file' ? undefined : agent.fileReader).ink
  const fileWidth = fileName && width > 130 ? estimateTextWidth(fileName, 13) + 20 : 0
  const isDown = status === 'down'
  return (
    <MesosNodeCard node={agent} box={box} className={getFadingClassOfAgent(agent)}>
      <FigureText {...MESOS_TITLE} x={x} y={titleY} text={title} size={size} />
      <FigureText
        x={x + titleWidth}
        y={titleY}
        text={
          isDown ? ['Crashed'] : [...(status === 'joining' ? ['not registered'] : []), formatResourcesInWords(total)]
        }
        width={width - titleWidth - fileWidth}
        size={size > 14 ? 14 : 13}
        weight={isDown ? 620 : 450}
        tone={isDown ? 'failed' : 'muted'}
      />
      {fileName && fileWidth > 0 && (
        <>
          <path d={`M${x + width - fileWidth + 2} ${titleY - 8}h8l5 5v11h-13z`} fill={fileColor} />
          <FigureText x={x + width} y={titleY} text={fileName} size={13} fill={fileColor} anchor="end" weight={650} />
        </>
      )}
      {scale.rows.map(({ kind }, row) => (
        <FigureText
          key={kind}
          x={x}
          y={cellsAt.y + (row + 0.5) * scale.pitch}
          text={[RESOURCE_TITLES[kind], RESOURCE_UNITS[kind]]}
          width={cellsAt.x - x}
          size={scale.pitch > 18 ? 14 : 13}
        />
      ))}
      {isDown && (
        <rect
          fill="url(#hatch-fail)"
          {...cellsAt}
          width={widthOfResourceCells(scale, total)}
          height={heightOfResourceCells(scale)}
          rx={4}
        />
      )}
      <ResourceCells {...cellsAt} groups={cells} scale={scale} capacity={total} />
      {executorsY !== undefined &&
        (executors ? (
          <Executors x={x} y={executorsY} width={width} executors={executors} />
        ) : (
          showsTasks && <TaskChips x={cellsAt.x} y={executorsY} right={x + width} cells={cells} />
        ))}
    </MesosNodeCard>
  )
}, areEqualAsJson)

const EXECUTOR_GAP = 6

/** Names as many of an agent's tasks as fit, in the order of their cells. */
function TaskChips({ x, y, right, cells }: Point & { right: number; cells: AgentShape['cells'] }) {
  return stackItems(cells, ({ label = '' }) => widthOfMesosTaskChip(label), x, EXECUTOR_GAP).map(
    ({ item: { id, label, identity, use }, start, size }) =>
      label &&
      identity &&
      start + size <= right && (
        <g key={id}>
          <MesosTaskChip
            box={{ x: start, y: y - 11, width: size, height: 22 }}
            {...{ label, identity }}
            isSolid={use === 'task'}
          />
        </g>
      ),
  )
}

/** Returns the versions of a row of executors, from the widest to the narrowest. */
function listExecutorVersions(executors: readonly ExecutorShape[]) {
  const version = (suffix: string, nameField: 'name' | 'letters', tasks?: 'names' | 'count') =>
    executors.map((executor) => {
      const count =
        tasks === 'count' && executor.tasks.length > 0 ? `: ${formatCount(executor.tasks.length, 'task')}` : ''
      const title = executor.identity[nameField] + suffix + count
      const titleWidth = estimateTextWidth(title, 13) + 16
      const chips = stackItems(tasks === 'names' ? executor.tasks : [], widthOfMesosTaskChip, titleWidth, 3)
      return { ...executor, title, chips, width: titleWidth + sum(chips, ({ size }) => size + 3) }
    })
  return [
    version(' executor', 'name', 'names'),
    version('', 'name', 'names'),
    version('', 'name', 'count'),
    version('', 'letters', 'names'),
    version(' executor', 'name'),
    version('', 'name'),
    version('', 'letters'),
  ]
}

function Executors({ x, y, width, executors }: Point & { width: number; executors: readonly ExecutorShape[] }) {
  const shown = listExecutorVersions(executors).find(
    (version) => sum(version, (executor) => executor.width + EXECUTOR_GAP) <= width + EXECUTOR_GAP,
  )
  if (!shown?.length)
    return (
      <FigureText
        x={x}
        y={y}
        text={executors.length > 0 ? formatCount(executors.length, 'executor') : 'No tasks'}
        size={13}
        tone="muted"
      />
    )
  return stackItems(shown, (executor) => executor.width, x, EXECUTOR_GAP).map(({ item, start: left }) => {
    const { identity, state, title, chips, width } = item
    const { line, tint, ink } = getFrameworkColors(identity)
    return (
      <g key={identity.name} data-executor={identity.name} transform={`translate(${left} ${y})`}>
        <rect
          y={-13}
          width={width}
          height={26}
          rx={8}
          fill={{ planned: 'none', new: 'var(--chg-tint)', running: tint }[state]}
          stroke={{ planned: line, new: 'var(--chg-line)', running: 'none' }[state]}
          strokeWidth={1.5}
          strokeDasharray={state === 'planned' ? '4 3' : undefined}
        />
        <FigureText x={9} y={0} text={title} size={13} weight={550} fill={ink} />
        {chips.map(({ item: label, start, size }) => (
          <MesosTaskChip
            key={start}
            box={{ x: start, y: -10, width: size, height: 20 }}
            {...{ label, identity }}
            isSolid
          />
        ))}
      </g>
    )
  })
}
