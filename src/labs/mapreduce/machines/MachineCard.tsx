import { formatCount } from '../../../engine/text/plural.ts'
import { isRemoteRead } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintShape, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { documentOutlinePath } from '../components/shapes.tsx'
import { GripDots } from '../placing/GripDots.tsx'
import { idOfMapTask } from '../placing/movableTasks.ts'
import type { MachineCard } from './machinesLayout.ts'
import { formatPlacedTask, formatReasonForPlacedTask, type MachinesScene } from './machinesScene.ts'

interface CardProps {
  card: MachineCard
  scene: MachinesScene
}

/** Draws a worker's outline, name and status. */
export function MachineFrame({ card: { machine, box, density, nameBox }, scene }: CardProps) {
  const { name, rack, status, slots, tasks } = machine
  const isChosen =
    tasks.some(({ isCurrent }) => isCurrent) && scene.placements.filter(({ isCurrent }) => isCurrent).length === 1
  const free = slots - tasks.filter(({ kind }) => kind === scene.kind).length
  const notes = {
    crashed: ['crashed'],
    markedDead: ['marked dead', 'dead'],
    up:
      scene.job?.phase === 'done'
        ? free < 0
          ? [`${tasks.length} tasks in turn`, 'in turn']
          : []
        : free > 0
          ? [formatCount(free, 'free slot'), `${free} free`]
          : ['no free slot', 'full'],
  }[status]
  const tone = status === 'up' ? 'strong' : 'failed'
  const names = scene.hasRacks ? [`Worker ${name}, ${rack}`, `${name}, ${rack}`] : [`Worker ${name}`]
  return (
    <FigureCard
      {...{ box, density }}
      {...(nameBox ? { title: '' } : { title: [...names, name], note: notes })}
      status={status === 'crashed' ? 'failed' : isChosen ? 'active' : 'background'}
      noteStyle={{ tone: status === 'up' ? 'muted' : tone }}
      data-node={name}
    >
      {nameBox && <BoxText box={nameBox} anchor="start" size={15} weight={650} tone={tone} text={name} />}
    </FigureCard>
  )
}

/** Draws a worker's tasks and files. They lie above the arrows. */
export function MachineContents({ card, scene }: CardProps) {
  const { name, status } = card.machine
  const isCrashed = status === 'crashed'
  const vacancy = scene.job?.phase === 'done' ? 'no map task' : 'idle'
  const idle = scene.isNarrow ? { up: vacancy, crashed: 'crashed', markedDead: 'marked dead' }[status] : vacancy
  return (
    <g data-node={name}>
      {card.tasks.map(({ task, box }) => {
        const isPlanned = !task.hasArrived && !isCrashed
        const title = formatPlacedTask(task)
        const reason = [
          formatReasonForPlacedTask(task),
          isRemoteRead(task) ? 'remote' : task.read ? 'local' : task.runningTasks === 0 ? 'was idle' : 'fewest tasks',
        ]
        const hasCard = scene.messages.some(({ id, small }) => id === task.assignment.id && !small)
        const grip = task.kind === 'map' && scene.movableTasks.includes(task.task) ? idOfMapTask(task.task) : undefined
        return (
          <g key={task.id} data-attempt={task.id} data-node={grip} data-grip={grip}>
            <TaskBox
              box={box}
              name={[title, title.replace(' task', ''), task.id.replace(/\..*/, '')]}
              detail={isCrashed ? ['not running'] : hasCard ? ['will run here'] : reason}
              tone={
                isCrashed
                  ? 'failed'
                  : task.isCurrent || isPlanned
                    ? 'message'
                    : task.purpose === 'first'
                      ? 'plain'
                      : 'joining'
              }
              isDashed={isPlanned}
              hasGrip={grip !== undefined}
            />
          </g>
        )
      })}
      {card.tasks.length === 0 && (scene.isNarrow || !isCrashed) && (
        <BoxText box={card.slotArea} size={13} tone={status === 'up' ? 'muted' : 'failed'} text={idle} />
      )}
      {card.files.map((file) => (
        <FileOnDisk key={`${file.file.kind} ${file.file.index}`} {...file} scene={scene} isLost={isCrashed} />
      ))}
      {card.files.length === 0 && (
        <BoxText
          box={card.disk}
          size={13}
          tone="muted"
          text={scene.kind === 'map' ? [`${name} stores no split`, 'no split'] : ['no map output', 'no output']}
        />
      )}
    </g>
  )
}

interface TaskBoxProps {
  box: PixelRect
  name: readonly string[]
  detail: readonly string[]
  tone: Tone
  isDashed: boolean
  isHollow?: boolean
  hasGrip?: boolean
}

export function TaskBox({ box, name, detail, tone, isDashed, isHollow, hasGrip }: TaskBoxProps) {
  const { x, y } = rectCenter(box)
  const text = { x, width: box.width - 6, anchor: 'middle', tone } as const
  const offset = Math.min(10, box.height / 4.2)
  return (
    <>
      <rect
        {...box}
        rx={Math.min(12, box.height / 4)}
        {...paintShape(tone, 1.5)}
        {...(isHollow && { fill: TONES.strong.tint })}
        strokeDasharray={isDashed ? '5 3' : undefined}
      />
      {hasGrip && <GripDots x={box.x + (box.width < 80 ? 6 : 10)} y={y - offset} />}
      <FigureText
        {...text}
        {...(hasGrip && { x: x + 4, width: box.width - 18 })}
        y={y - offset}
        size={box.height > 44 ? 15 : 13}
        weight={tone === 'faint' ? 400 : 650}
        text={name}
      />
      <FigureText {...text} y={y + offset} size={13} text={detail} />
    </>
  )
}

function FileOnDisk({
  file,
  box,
  scene,
  isLost,
}: MachineCard['files'][number] & { scene: MachinesScene; isLost: boolean }) {
  const read = scene.reads.find((one) => one.file === file)
  const isSolid = read?.task.isCurrent === true && file.kind === 'split'
  const outline: Tone = isLost
    ? 'failed'
    : read === undefined
      ? 'faint'
      : read.isLocal && !read.task.isCurrent
        ? 'plain'
        : 'key'
  const tone = isSolid ? 'inverse' : outline
  const inner = padRect(box, box.width > 60 ? -7 : -2)
  const lineCount = Math.floor((inner.height - 20) / 17)
  const hasText = scene.showsText && file.text !== '' && lineCount > 0 && inner.width >= 70
  const { index } = file
  const names =
    file.kind === 'split'
      ? [`Split ${index}`, String(index)]
      : [`Output of map task ${index}`, `Map output ${index}`, `Output ${index}`, `m${index}`]
  return (
    <g data-file={`${file.kind} ${index}`}>
      <path
        d={documentOutlinePath(box, Math.min(12, box.width / 4))}
        {...paintShape(outline, 1.5)}
        {...(isSolid && { fill: TONES.key.line })}
      />
      <BoxText
        box={hasText ? { ...inner, height: 18 } : padRect(box, -2)}
        anchor={hasText ? 'start' : 'middle'}
        size={13}
        weight={650}
        tone={tone}
        text={names}
      />
      {hasText && (
        <FigureText
          x={inner.x}
          y={inner.y + 29}
          width={inner.width + 4}
          maxLines={lineCount}
          size={13}
          font="code"
          tone={tone}
          text={file.text}
        />
      )}
    </g>
  )
}
