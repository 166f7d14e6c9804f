import { CARD_DENSITIES } from '../../../scene/graphics/cardLayout.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { findJobFigureBox, JOB_TEXT_SIZE } from '../layout/jobLayout.ts'
import { OTHER_WORKERS_LABEL } from '../layout/nodeChips.ts'
import styles from './boxes/boxes.module.css'

const DENSITY = { ...CARD_DENSITIES[2], radius: 10 }

/** Draws each worker behind its splits and tasks, with the reason why the master chose that worker. */
export function WorkerFrames({ workers }: JobFigureAtStep) {
  return workers.map(({ key, worker, holds, box, label, note, isDown, isJustChosen, isSelected }) => (
    <FigureCard
      key={key}
      box={box}
      density={DENSITY}
      title={label.top > 0 ? [`Worker ${worker}`, worker] : label.left > 0 ? worker : ''}
      note={label.top > 0 ? note : undefined}
      noteStyle={{ anchor: 'start', ...(isJustChosen && !isDown && { tone: 'changed', weight: 600 }) }}
      tooltip={[`Worker ${worker}`, ...note.slice(0, 1)].join(': ')}
      status={isDown ? 'failed' : 'background'}
      frame={{ className: styles.workerFrame, ...(isDown ? {} : { stroke: 'var(--line-2)' }) }}
      isSelected={isSelected}
      data-node={worker}
      data-holds={holds}
      data-look={isDown ? 'lost' : 'worker'}
    />
  ))
}

/** Draws an arrow from each split to its map task. It is dashed if the split crosses the network. */
export function SplitReadArrows({ hosts, layout }: JobFigureAtStep) {
  return hosts.map(({ read }, i) => {
    const [split, map] = [findJobFigureBox(layout, 'split', i), findJobFigureBox(layout, 'map', i)]
    if (!read || !split || !map) return null
    // A worker's name can be in the margin beside the task's title.
    const y = split.y + split.height * (layout.workerLabels.map.left > 0 ? 0.78 : 0.5)
    return (
      <FigureArrow
        key={`${i} ${layout.focus}`}
        className={styles.content}
        path={{ corners: [split.x + split.width, map.x].map((x) => ({ x, y })) }}
        width={1.75}
        {...(read === 'local' ? { tone: 'muted' } : { tone: 'message', line: 'dashed' })}
        data-read={read}
      />
    )
  })
}

export function OtherWorkersLabel({ chips: [master, first], layout, workers }: JobFigureAtStep) {
  if (!layout.hasMasterRow || !master || !first) return null
  if (first.x - master.x - master.width < OTHER_WORKERS_LABEL.width) return null
  return (
    <FigureText
      x={first.x - 10}
      y={layout.nodeRow.y + layout.nodeRow.height / 2}
      anchor="end"
      size={JOB_TEXT_SIZE}
      tone="muted"
      text={workers.length > 0 ? OTHER_WORKERS_LABEL.text : 'Workers'}
    />
  )
}
