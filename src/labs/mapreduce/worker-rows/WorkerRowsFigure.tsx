import { memo } from 'react'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { HeartbeatDots } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText, LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { idOfMapTask } from '../placing/movableTasks.ts'
import { AttemptBox, listNamesOfTask } from './AttemptBox.tsx'
import type { WorkerRowsScene } from './workerRowsScene.ts'

interface SceneProps {
  scene: WorkerRowsScene
}

/** A lower row has no space for a note below the worker's name. */
const MIN_HEIGHT_FOR_NOTE = 36

const findGrip = ({ movableTasks }: WorkerRowsScene, map: number | undefined): string | undefined =>
  map !== undefined && movableTasks.includes(map) ? idOfMapTask(map) : undefined

/** Draws each worker with the progress of its tasks, and its heartbeats to the master. */
export const WorkerRowsFigure = memo(function WorkerRowsFigure({ scene }: SceneProps) {
  const { space, height, cards, heartbeats, heartbeatLabel } = scene
  return (
    <g data-arrangement="worker rows">
      <rect data-key-object fill="none" width={space.width} height={height} />
      <HeartbeatDots {...heartbeats} />
      {heartbeatLabel && <FigureText {...heartbeatLabel} anchor="middle" size={13} tone="message" text="heartbeats" />}
      {cards.map((card) => (
        <WorkerRow key={card.name} {...{ card, scene }} />
      ))}
      <Master scene={scene} />
    </g>
  )
})

function WorkerRow({ card, scene }: SceneProps & { card: WorkerRowsScene['cards'][number] }) {
  const { name, isUp, note, box, nameBox, taskArea, attempts } = card
  const hasNote = box.height >= MIN_HEIGHT_FOR_NOTE && (!scene.isNarrow || note.length === 2)
  const line = { x: nameBox.x, width: nameBox.width }
  const { y } = rectCenter(box)
  return (
    <FigureCard
      box={box}
      title=""
      status={isUp ? 'background' : 'failed'}
      data-node={name}
      data-standing={isUp ? 'up' : 'down'}
    >
      <FigureText
        {...line}
        y={hasNote ? y - 9 : y}
        size={15}
        weight={650}
        tone={isUp ? 'strong' : 'failed'}
        text={[`Worker ${name}`, name]}
      />
      {hasNote && <FigureText {...line} y={y + 10} size={13} tone={isUp ? 'muted' : 'failed'} text={note} />}
      {attempts.length === 0 && isUp && <BoxText box={taskArea} size={13} tone="muted" text="idle" />}
      {attempts.map((attempt) => (
        <AttemptBox
          key={attempt.id}
          attempt={attempt}
          grip={findGrip(scene, attempt.kind === 'map' ? attempt.task : undefined)}
        />
      ))}
    </FigureCard>
  )
}

function Master({ scene }: SceneProps) {
  const { master, isMasterUp, waitingCount, queue } = scene
  const line = { x: rectCenter(master).x, width: master.width - 2, anchor: 'middle' } as const
  const waiting = waitingCount === 0 ? [] : [`${waitingCount} waiting`, 'waiting']
  return (
    <FigureCard box={master} title="" status={isMasterUp ? 'plain' : 'failed'} data-node={MAPREDUCE_MASTER}>
      <FigureText
        {...line}
        y={master.y + 18}
        size={15}
        weight={650}
        tone={isMasterUp ? 'strong' : 'failed'}
        text="Master"
      />
      <FigureText
        {...line}
        y={master.y + 37}
        size={13}
        tone={isMasterUp ? 'muted' : 'failed'}
        text={isMasterUp ? waiting : 'crashed'}
      />
      {queue.map(({ id, map, box }) => (
        <g key={id} data-node={findGrip(scene, map)} data-grip={findGrip(scene, map)}>
          <LabeledBox box={box} radius={7} size={13} tone="faint" text={listNamesOfTask(id)} />
        </g>
      ))}
    </FigureCard>
  )
}
