import { sum } from 'd3-array'
import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { RESOURCE_UNITS } from '../../../protocols/mesos/resources.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import type { AgentShape, ExecutorShape } from '../layout/agentShapes.ts'
import { heightOfResourceCells, widthOfResourceCells } from '../layout/resourceCells.ts'
import { getFrameworkColors } from '../model/frameworkStyle.ts'
import { formatResourcesInWords, RESOURCE_TITLES } from '../text.ts'
import {
  getFadingClassOfAgent,
  MesosLabel,
  MesosNodeCard,
  MesosTaskChip,
  MesosTitle,
  pickTextThatFits,
  widthOfMesosTaskChip,
} from './figureParts.tsx'
import styles from './MesosFigure.module.css'
import { ResourceCells } from './ResourceCells.tsx'

/** Shortens “H1 input, H2 input” to “H1, H2 input”, which leaves space for the agent's capacity. */
const REPEATED_LAST_WORD = /( \S+)(?=,.*\1$)/g

/** A truncated list of tasks would name only some of the inputs. */
const fitFileName = (name: string, width: number): string =>
  name.endsWith(' input') ? pickTextThatFits([name, 'input'], width, 13) : truncateTextToWidth(name, width, 13)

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
      <MesosTitle x={x} y={titleY} text={title} size={size} />
      <MesosLabel
        x={x + titleWidth}
        y={titleY}
        text={
          isDown ? ['Crashed'] : [...(status === 'joining' ? ['not registered'] : []), formatResourcesInWords(total)]
        }
        width={width - titleWidth - fileWidth}
        size={size > 14 ? 14 : 13}
        weight={isDown ? 620 : 450}
        fill={isDown ? 'var(--fail-ink)' : 'var(--ink-3)'}
      />
      {fileName && fileWidth > 0 && (
        <>
          <path d={`M${x + width - fileWidth + 2} ${titleY - 8}h8l5 5v11h-13z`} fill={fileColor} />
          <MesosTitle x={x + width} y={titleY} text={fileName} size={13} fill={fileColor} anchor="end" />
        </>
      )}
      {scale.rows.map(({ kind }, row) => (
        <MesosLabel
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
          className={styles.crashed}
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
  return cells.map(({ id, label, identity, use }, i) => {
    if (!label || !identity) return null
    const left = x + sum(cells.slice(0, i), (cell) => widthOfMesosTaskChip(cell.label ?? '') + EXECUTOR_GAP)
    const box = { x: left, y: y - 11, width: widthOfMesosTaskChip(label), height: 22 }
    return (
      left + box.width <= right && (
        <g key={id}>
          <MesosTaskChip {...{ box, label, identity }} isSolid={use === 'task'} />
        </g>
      )
    )
  })
}

/** Returns the versions of a row of executors, from the widest to the narrowest. */
function listExecutorVersions(executors: readonly ExecutorShape[]) {
  const version = (suffix: string, nameField: 'name' | 'letters', tasks?: 'names' | 'count') =>
    executors.map((executor) => {
      const chips = tasks === 'names' ? executor.tasks : []
      const count =
        tasks === 'count' && executor.tasks.length > 0 ? `: ${formatCount(executor.tasks.length, 'task')}` : ''
      const title = executor.identity[nameField] + suffix + count
      const titleWidth = estimateTextWidth(title, 13) + 16
      return {
        ...executor,
        title,
        chips,
        titleWidth,
        width: titleWidth + sum(chips, (chip) => widthOfMesosTaskChip(chip) + 3),
      }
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
      <MesosLabel
        x={x}
        y={y}
        text={executors.length > 0 ? formatCount(executors.length, 'executor') : 'No tasks'}
        size={13}
        fill="var(--ink-3)"
      />
    )
  return shown.map(({ identity, state, title, titleWidth, chips, width }, i) => {
    const { base, tint, ink } = getFrameworkColors(identity)
    const left = x + sum(shown.slice(0, i), (executor) => executor.width + EXECUTOR_GAP)
    return (
      <g key={identity.name} data-executor={identity.name} transform={`translate(${left} ${y})`}>
        <rect
          y={-13}
          width={width}
          height={26}
          rx={8}
          fill={{ planned: 'none', new: 'var(--chg-tint)', running: tint }[state]}
          stroke={{ planned: base, new: 'var(--chg-line)', running: 'none' }[state]}
          strokeWidth={1.5}
          strokeDasharray={state === 'planned' ? '4 3' : undefined}
        />
        <MesosLabel x={9} y={0} text={title} size={13} weight={550} fill={ink} />
        {chips.map((label, index) => {
          const chipX = titleWidth + sum(chips.slice(0, index), (chip) => widthOfMesosTaskChip(chip) + 3)
          const box = { x: chipX, y: -10, width: widthOfMesosTaskChip(label), height: 20 }
          return <MesosTaskChip key={chipX} box={box} label={label} identity={identity} isSolid />
        })}
      </g>
    )
  })
}
