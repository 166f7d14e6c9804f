import { Fragment, memo, use } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { type FrameworkTaskBox, TASK_BLOCK } from '../layout/frameworkCards.ts'
import { type FrameworkShape, widthOfMesosTaskChip } from '../layout/nodeShapes.ts'
import { heightOfResourceCells, widthOfResourceCells } from '../layout/resourceCells.ts'
import { type FrameworkStyle, getFrameworkColors, getFrameworkFill } from '../model/frameworkStyle.ts'
import { formatTaskGrip } from '../model/openOffers.ts'
import { getCardPropsOfNode, MesosHighlightedText, MesosTaskChip } from './figureParts.tsx'
import styles from './MesosFigure.module.css'
import { MesosHandle, OpenSizePopupContext } from './MesosHandles.tsx'
import { ResourceCells } from './ResourceCells.tsx'

/** Returns whether a framework's card has space for the longest version of its share. */
export function fitsLongShare({ name, box, density, share }: FrameworkShape): boolean {
  return (
    share.length === 0 || layOutCard(box, { title: name, note: share[0], hasSwatch: true, density }).note.text !== ''
  )
}

interface FrameworkCardProps {
  framework: FrameworkShape
  hasShortShare: boolean
}

/** Draws a framework with its share and its tasks. */
export const MesosFrameworkCard = memo(function MesosFrameworkCard({ framework, hasShortShare }: FrameworkCardProps) {
  const { name, identity, box, density, lines, status, share, waiting, draggableTasks } = framework
  const gripOf = (tasks: readonly string[]) => {
    const task = draggableTasks.find((one) => tasks.includes(one))
    return task && formatTaskGrip(name, task)
  }
  const { line, ink } = getFrameworkColors(identity)
  const notes = {
    down: ['Crashed'],
    joining: ['not registered', 'joining'],
    member: waiting ?? (hasShortShare ? share.slice(-1) : share),
  }[status]
  const layOut = (hasSwatch: boolean) => layOutCard(box, { title: name, note: notes, hasSwatch, density })
  // The swatch gives way to the share, which has the framework's color too.
  const hasSwatch = status !== 'member' || layOut(true).note.text !== '' || layOut(false).note.text === ''
  const { note, title } = layOut(hasSwatch)
  const isHighlighted = framework.hasShareChanged && status === 'member'
  const noteStyle = status === 'member' ? { weight: 650, fill: ink } : {}
  return (
    <FigureCard
      {...getCardPropsOfNode(framework)}
      {...{ box, density, noteStyle }}
      title={name}
      note={isHighlighted ? undefined : notes}
      swatch={hasSwatch ? { fill: getFrameworkFill(identity), stroke: line } : undefined}
    >
      {isHighlighted && (
        <MesosHighlightedText
          x={note.x + note.width}
          y={title.y}
          text={note.text}
          size={density.textSize}
          anchor="end"
          {...noteStyle}
        />
      )}
      {lines.map((task, i) => (
        // A drag's sentence can resize the figure, and a touch is canceled if its element is replaced.
        <Fragment key={i}>
          <FrameworkTask line={task} identity={identity} />
          {task.sizedTasks && (
            <MesosHandle
              node={name}
              tasks={task.sizedTasks}
              box={{ ...task.box, height: task.box.height - (task.scale ? TASK_BLOCK.gap : 0) }}
              grip={gripOf(task.sizedTasks)}
            />
          )}
        </Fragment>
      ))}
    </FigureCard>
  )
}, areEqualAsJson)

function FrameworkTask({ line, identity }: { line: FrameworkTaskBox; identity: FrameworkStyle }) {
  const { task, texts, isActive, demand, input, box, scale } = line
  const { ink, tint } = getFrameworkColors(identity)
  const className = use(OpenSizePopupContext) && line.sizedTasks ? styles.resizable : undefined
  if (!scale || !demand) {
    const { y } = rectCenter(box)
    const height = Math.min(20, box.height - 2)
    const chip = { x: box.x, y: y - height / 2, width: task ? widthOfMesosTaskChip(task) : 0, height }
    const indent = task ? chip.width + 6 : 0
    return (
      <g>
        {task && <MesosTaskChip box={chip} label={task} identity={identity} isSolid={isActive} />}
        <FigureText
          x={box.x + indent}
          y={y}
          text={texts}
          width={box.width - indent + 4}
          size={13}
          className={className}
        />
      </g>
    )
  }
  const { padding, gap, text } = TASK_BLOCK
  const [x, width] = [box.x + padding, box.width - 2 * padding]
  const cellsHeight = heightOfResourceCells(scale)
  const spare = (box.height - text - cellsHeight) / 3
  const cellsY = box.y + box.height - gap - 3 - spare - cellsHeight
  return (
    <g>
      <rect {...box} height={box.height - gap} rx={8} fill={tint} stroke={ink} strokeWidth={isActive ? 2 : 1} />
      <FigureText
        x={x}
        y={box.y + 12 + spare}
        text={texts.map((version) => `${task}: ${version}`)}
        width={width + padding / 2}
        size={13.5}
        fill={ink}
        hasBoldPrefix
        className={className}
      />
      <ResourceCells x={x} y={cellsY} groups={[{ id: 'task', use: 'task', amount: demand, identity }]} scale={scale} />
      <FigureText
        x={x + width}
        y={cellsY + cellsHeight / 2}
        text={input ? [input] : []}
        width={width - widthOfResourceCells(scale, demand) - gap}
        size={13}
        weight={650}
        fill={ink}
        anchor="end"
      />
    </g>
  )
}
