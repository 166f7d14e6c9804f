import type { ReactNode } from 'react'
import type { ThreadStatus } from '../../../protocols/threads/snapshot.ts'
import type { ArrowPath } from '../../../scene/graphics/arrowShape.ts'
import { formatSvgPoint, ORIGIN_POINT, padRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { type FigureTextProps, SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import type { CenteredBox } from '../layout/threadsLayout.ts'
import type { ThreadsScene } from '../scene.ts'

interface ThreadShapeProps {
  scene: ThreadsScene
  thread: ThreadStatus
  children: ReactNode
}

/** Draws the outline of a thread. The origin of `children` is its center. */
export function ThreadShape({ scene: { picture, plan, chosen }, thread: { name, phase }, children }: ThreadShapeProps) {
  const box = plan.nodes.get(name) as CenteredBox
  const rx = plan.table ? box.width / 2 : 14
  const rect = rectCenteredAt(ORIGIN_POINT, box.width, box.height)
  const isDead = phase === 'killed' || picture.survey.blockedForever.includes(name)
  return (
    <g cursor="pointer" transform={`translate(${formatSvgPoint(box)})`} data-node={name} data-phase={phase}>
      {name === chosen && <rect {...paintLine('strong', 2)} {...padRect(rect, 4)} rx={rx + 4} />}
      <rect
        {...paintShape('muted', 1.5)}
        {...(phase === 'waiting' && { strokeDasharray: '2 4', strokeLinecap: 'round' })}
        {...(phase === 'done' && { fill: 'var(--sunken)', stroke: 'var(--line-2)' })}
        {...(name === picture.actor && { stroke: 'var(--ink)', strokeWidth: 2.5 })}
        {...(isDead && { fill: 'var(--fail-tint)', stroke: 'var(--fail)' })}
        {...rect}
        rx={rx}
      />
      {children}
    </g>
  )
}

/** The text of the figure is centered. */
export const ThreadsText = (text: FigureTextProps) => <SmallFigureText anchor="middle" {...text} />

const paintWait = (isDead: boolean) => (isDead ? paintLine('failed', 2.5) : paintLine('muted', 1.75))

/** The line from a blocked thread to the object that it waits for. */
export const BlockedOnLine = ({ d, isDead }: { d: string; isDead: boolean }) => (
  <path {...paintWait(isDead)} strokeDasharray="2 4" d={d} />
)

interface WaitForGraphArrowProps {
  from: string
  to: string
  path: ArrowPath
  isDead: boolean
}

/** An edge of the wait-for graph. */
export function WaitForGraphArrow({ from, to, path, isDead }: WaitForGraphArrowProps) {
  return (
    <FigureArrow
      path={path}
      {...(isDead ? { tone: 'failed', width: 2.5 } : { tone: 'muted', width: 1.75, line: 'dashed' })}
      data-waits={`${from} for ${to}`}
    />
  )
}
