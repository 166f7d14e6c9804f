import { memo } from 'react'
import { formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { isRemoteRead } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { CARD_DENSITIES } from '../../../scene/graphics/cardLayout.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { idOfMapTask } from '../placing/movableTasks.ts'
import { MachineContents, MachineFrame, TaskBox } from './MachineCard.tsx'
import type { PlacedTask } from './machinesModel.ts'
import type { MachinesScene } from './machinesScene.ts'
import { RackSlots } from './RackSlots.tsx'

/** Draws the Machines view of a job. The tasks that travel are messages, which the stage draws. */
export const MachinesFigure = memo(function MachinesFigure({ scene }: { scene: MachinesScene }) {
  const { space, cards, caption, isNarrow } = scene
  return (
    <g data-arrangement="machines">
      <rect data-key-object fill="none" width={space.width} height={caption.y} />
      <MasterQueue scene={scene} />
      {scene.arrivals.map(({ task, path }) => (
        <FigureArrow
          key={task.id}
          path={path}
          tone={task.isCurrent ? 'message' : 'faint'}
          width={task.isCurrent ? 2.5 : 1.5}
        />
      ))}
      {cards.map((card) => (
        <MachineFrame key={card.machine.name} card={card} scene={scene} />
      ))}
      {scene.reads.map((read, i) => (
        <ReadArrow key={i} read={read} scene={scene} />
      ))}
      {cards.map((card) => (
        <MachineContents key={card.machine.name} card={card} scene={scene} />
      ))}
      {scene.racks.map((rack) => (
        <RackSlots key={rack.name} rack={rack} kind={scene.kind} />
      ))}
      <FigureText
        {...caption}
        width={space.width}
        maxLines={isNarrow ? 2 : 1}
        size={isNarrow ? 13 : 15}
        anchor="middle"
        hasBoldPrefix
      />
    </g>
  )
})

function describeQueuedTask(task: PlacedTask | undefined): { texts: string[]; tone: Tone } {
  if (task === undefined) return { texts: ['waiting'], tone: 'strong' }
  const { state, worker, hasArrived, isCurrent } = task
  if (state === 'lost' || state === 'failed') return { texts: [`${state} on ${worker}`, state], tone: 'failed' }
  const verb = state === 'done' ? 'done on' : hasArrived ? 'placed on' : 'moving to'
  const isRemote = isRemoteRead(task)
  const texts = [`${verb} ${worker}`, `${verb.slice(-2)} ${worker}`]
  return {
    texts: isRemote ? [`${texts[0]}, remote`, ...texts] : texts,
    tone: isRemote ? 'key' : isCurrent ? 'message' : 'faint',
  }
}

function MasterQueue({ scene }: { scene: MachinesScene }) {
  const { master, queueBox, queueItems, queue, kind, isNarrow, movableTasks } = scene
  const noun = kind === 'map' ? 'map task' : 'reducer'
  const drawSubtitle = (box: PixelRect) => <BoxText box={box} anchor="start" tone="muted" text={`Queue of ${noun}s`} />
  const countOf = (state: string) => queue.filter(({ latest }) => latest?.state === state).length
  const [running, done] = [countOf('running'), countOf('done')]
  const progress = `${queue.length - running - done} waiting, ${running} running, ${done} done`
  const drawItem = ({ index, latest, box }: MachinesScene['queueItems'][number]) => {
    const { texts, tone } = describeQueuedTask(latest)
    const name = kind === 'map' ? [`Map task ${index}`, `Map ${index}`] : [`Reducer ${index}`]
    const grip = movableTasks.includes(index) ? idOfMapTask(index) : undefined
    return (
      <g key={index} data-node={grip ?? MAPREDUCE_MASTER} data-grip={grip}>
        <TaskBox
          {...{ box, name, tone }}
          detail={texts}
          isDashed={latest !== undefined}
          isHollow
          hasGrip={grip !== undefined}
        />
      </g>
    )
  }
  return (
    <>
      <FigureCard
        box={master}
        title="Master"
        bodies={isNarrow ? [] : [{ height: 18, draw: drawSubtitle }]}
        density={isNarrow ? CARD_DENSITIES[1] : undefined}
        data-node={MAPREDUCE_MASTER}
      >
        {queueItems.length === 0 && (
          <BoxText box={queueBox} text={[`${count(queue.length, noun)}: ${progress}`, progress]} hasBoldPrefix />
        )}
      </FigureCard>
      {queueItems.map(drawItem)}
    </>
  )
}

function ReadArrow({ read, scene }: { read: MachinesScene['reads'][number]; scene: MachinesScene }) {
  const { task, isLocal, corners } = read
  const isStressed = task.isCurrent || !isLocal
  const end = corners.at(-1)
  const card = scene.cards.find(({ machine }) => machine.name === task.worker)
  // The label fits beside the arrow only if that arrow is the worker's only one.
  const hasLabel = !scene.isNarrow && task.kind === 'map' && card?.tasks.length === 1
  const label = isLocal ? 'local read' : task.read === 'sameRack' ? 'read in the rack' : 'remote read'
  const isLeft = end && card && end.x > card.slotArea.x + card.slotArea.width / 2
  return (
    <FigureArrow
      path={{ corners }}
      tone={isStressed ? 'key' : 'muted'}
      width={isStressed ? 2 : 1.5}
      line={isLocal ? 'solid' : 'dashed'}
      data-read={isLocal ? 'local' : 'remote'}
    >
      {hasLabel && end && (
        <FigureText
          x={end.x + (isLeft ? -11 : 11)}
          y={(end.y + card.disk.y) / 2}
          width={(isLeft ? end.x - card.box.x : card.box.x + card.box.width - end.x) - 13}
          anchor={isLeft ? 'end' : 'start'}
          size={13}
          tone={isStressed ? 'key' : 'muted'}
          weight={isStressed ? 650 : 400}
          text={[label, isLocal ? 'local' : 'remote']}
        />
      )}
    </FigureArrow>
  )
}
