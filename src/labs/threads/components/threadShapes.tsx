import type { ReactNode } from 'react'
import type { ThreadStatus } from '../../../protocols/threads/snapshot.ts'
import { formatSvgPoint, ORIGIN_POINT, padRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { CenteredBox, ThreadsLayout } from '../layout/threadsLayout.ts'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import styles from './figure.module.css'

export interface ThreadsFigureProps {
  picture: ThreadsViewModel
  plan: ThreadsLayout
  chosen?: unknown
}

interface ThreadShapeProps extends ThreadsFigureProps {
  thread: ThreadStatus
  children: ReactNode
}

/** Draws the outline of a thread. The origin of `children` is its center. */
export function ThreadShape({
  picture: { survey, actor },
  thread: { name, phase },
  plan,
  chosen,
  children,
}: ThreadShapeProps) {
  const box = plan.nodes.get(name) as CenteredBox
  const rx = plan.table ? box.width / 2 : 14
  const rect = rectCenteredAt(ORIGIN_POINT, box.width, box.height)
  return (
    <g
      className={`${styles.thread} ${styles[phase] ?? ''} ${name === actor ? styles.actor : ''} ${survey.blockedForever.includes(name) ? styles.dead : ''}`}
      transform={`translate(${formatSvgPoint(box)})`}
      data-node={name}
      data-phase={phase}
    >
      {name === chosen && <rect className={styles.halo} {...padRect(rect, 4)} rx={rx + 4} />}
      <rect className={styles.body} {...rect} rx={rx} />
      {children}
    </g>
  )
}

/** An edge of the wait-for graph. */
export function WaitForGraphArrow({ from, to, d, isDead }: { from: string; to: string; d: string; isDead: boolean }) {
  return (
    <path
      className={isDead ? styles.deadEdge : styles.edge}
      d={d}
      markerEnd={`url(#head-${isDead ? 'wrong' : 'waiting'})`}
      data-waits={`${from} for ${to}`}
    />
  )
}
