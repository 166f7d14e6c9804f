import { sum } from 'd3-array'
import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { RESOURCE_UNITS } from '../../../protocols/mesos/resources.ts'
import { layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { ProgressBar } from '../../../ui/marks/ProgressBar.tsx'
import { type AgentShape, type ExecutorShape, widthOfMesosTaskChip } from '../layout/nodeShapes.ts'
import { heightOfResourceCells, widthOfResourceCells } from '../layout/resourceCells.ts'
import { stackItems } from '../layout/stack.ts'
import { getFrameworkColors } from '../model/frameworkStyle.ts'
import { formatResourcesInWords, RESOURCE_TITLES } from '../text.ts'
import { getCardPropsOfNode, getFadingClassOfAgent, MesosHighlightedText, MesosTaskChip } from './figureParts.tsx'
import { MesosHandle } from './MesosHandles.tsx'
import { ResourceCells } from './ResourceCells.tsx'

/** Shortens “H1 input, H2 input” to “H1, H2 input”, which leaves space for the agent's capacity. */
const REPEATED_LAST_WORD = /( \S+)(?=,.*\1$)/g

const FILE_ICON_WIDTH = 20

/** A truncated list of tasks would name only some of the inputs. */
const fitFileName = (name: string, width: number) =>
  name.endsWith(' input') ? firstTextThatFits([name, 'input'], width, 13) : truncateTextToWidth(name, width, 13)

/** Draws an agent with its name, a row of cells for each resource, and its executors. */
export const MesosAgentCard = memo(function MesosAgentCard({ agent }: { agent: AgentShape }) {
  const { name, place, status, cells, executors, showsTasks, file } = agent
  const { box, density, titleY, cellsAt, scale, total, executorsY } = place
  const title = density.name === 'roomy' ? [`Agent ${name}`, name] : name
  const { note: titleRest, bodyBox } = layOutCard(box, { title, density })
  const { x, width } = bodyBox
  const fileName = file && fitFileName(file.replaceAll(REPEATED_LAST_WORD, ''), 0.6 * titleRest.width)
  // The lecture's “blue file” keeps the default color, which is blue.
  const fileColor = getFrameworkColors(file === 'blue file' ? undefined : agent.fileReader).ink
  const wantedFileWidth = fileName ? estimateTextWidth(fileName, 13) + FILE_ICON_WIDTH : 0
  const fileWidth = wantedFileWidth <= titleRest.width ? wantedFileWidth : 0
  const isDown = status === 'down'
  const notes = isDown
    ? ['Crashed']
    : [...(status === 'joining' ? ['not registered'] : []), formatResourcesInWords(total)]
  const note = firstTextThatFits(notes, titleRest.width - fileWidth, density.textSize)
  const sizeWidth = estimateTextWidth(note ?? '', density.textSize) + 8
  return (
    <FigureCard
      {...getCardPropsOfNode(agent)}
      {...{ box, density, title, note }}
      noteStyle={{ anchor: 'start', weight: isDown ? 620 : 450 }}
      className={getFadingClassOfAgent(agent)}
    >
      {fileName && fileWidth > 0 && (
        <>
          <path d={`M${x + width - fileWidth + 2} ${titleY - 8}h8l5 5v11h-13z`} fill={fileColor} />
          <MesosHighlightedText
            isHighlighted={agent.isFileHighlighted ?? false}
            x={x + width}
            y={titleY}
            text={fileName}
            size={13}
            fill={fileColor}
            anchor="end"
            weight={650}
          />
        </>
      )}
      {scale.rows.map(({ kind }, row) => (
        <FigureText
          key={kind}
          x={x}
          y={cellsAt.y + (row + 0.5) * scale.pitch}
          text={[RESOURCE_TITLES[kind], RESOURCE_UNITS[kind]]}
          width={cellsAt.x - x}
          size={density.textSize}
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
          <Executors x={x} y={executorsY} width={width} executors={executors} runTimes={agent.runTimes} />
        ) : (
          showsTasks && <TaskChips x={cellsAt.x} y={executorsY} right={x + width} cells={cells} />
        ))}
      {note === formatResourcesInWords(total) && (
        <MesosHandle
          node={name}
          box={{ x: titleRest.x - 4, y: titleY - 12, width: sizeWidth, height: 24 }}
          isUnderlined
        />
      )}
    </FigureCard>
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

interface ExecutorsProps extends Point, Pick<AgentShape, 'runTimes'> {
  width: number
  executors: readonly ExecutorShape[]
}

function Executors({ x, y, width, executors, runTimes }: ExecutorsProps) {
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
          <g key={start}>
            <MesosTaskChip box={{ x: start, y: -10, width: size, height: 20 }} {...{ label, identity }} isSolid />
            {runTimes?.[label] && (
              <ProgressBar
                box={{ x: start, y: 15, width: size, height: 4 }}
                progress={{ start_us: runTimes[label][0], end_us: runTimes[label][1] }}
                color={ink}
                trackColor="var(--line-2)"
              />
            )}
          </g>
        ))}
      </g>
    )
  })
}
