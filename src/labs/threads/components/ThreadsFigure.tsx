import { SHARED_MEMORY_ADDRESS } from '../../../protocols/threads/state.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  curveToSvgPath,
  formatSvgPoint,
  ORIGIN_POINT,
  pointOnCurve,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { type CenteredBox, curveBetweenShapes, curveOfWaitForGraphEdge } from '../layout/threadsLayout.ts'
import { formatSharedObjectValue, type ThreadsViewModel } from '../model/threadsViewModel.ts'
import type { ThreadsScene } from '../scene.ts'
import { DiningPhilosophers } from './DiningPhilosophers.tsx'
import { ThreadContent } from './ThreadContent.tsx'
import { BlockedOnLine, ThreadShape, ThreadsText, WaitForGraphArrow } from './threadShapes.tsx'

/** Draws the dining philosophers at their table, and any other program as threads above their shared memory. */
export function ThreadsFigure(scene: ThreadsScene) {
  const { table } = scene.plan
  return (
    <g data-key-object>{table ? <DiningPhilosophers {...{ scene, table }} /> : <SharedMemoryFigure scene={scene} />}</g>
  )
}

const CELL_PAINTS: Readonly<Record<string, object>> = {
  variable: paintShape('key', 1.5),
  tally: paintShape('faint', 1.5),
}
const SYNCHRONIZER_PAINT = { ...paintShape('plain', 1.5), fill: 'var(--paper)' }

/** Draws the threads above their shared objects, with the held locks, the wait-for graph and the last memory access. */
function SharedMemoryFigure({ scene }: { scene: ThreadsScene }) {
  const { picture, plan } = scene
  const { survey, actor, lastAccess, mail } = picture
  const { blockedForever } = survey
  const at = (name: string) => plan.nodes.get(name) as CenteredBox
  const cell = (name: string) => plan.cells.get(name) as CenteredBox
  const band = plan.nodes.get(SHARED_MEMORY_ADDRESS)
  const [firstWait] = survey.threads.flatMap((thread) =>
    survey.waitsFor(thread).map((other) => curveOfWaitForGraphEdge(at(thread.name), at(other), plan.area)),
  )
  const isLastAccess = (name: string, on: string) => name === actor && on === lastAccess?.on
  return (
    <>
      {band && <rect {...paintShape('background')} {...rectCenteredAt(band, band.width, band.height)} rx={12} />}
      {survey.threads.map((seen) => {
        const { name, holds, waitsAt } = seen
        const isDead = blockedForever.includes(name)
        return (
          <g key={name}>
            {survey.waitsFor(seen).map((other) => (
              <WaitForGraphArrow
                key={other}
                from={name}
                to={other}
                path={curveOfWaitForGraphEdge(at(name), at(other), plan.area)}
                isDead={isDead}
              />
            ))}
            {holds.map(
              (on) =>
                !isLastAccess(name, on) && <HeldLockLine key={on} curve={curveBetweenShapes(at(name), cell(on))} />,
            )}
            {waitsAt && !isLastAccess(name, waitsAt) && (
              <BlockedOnLine isDead={isDead} d={curveToSvgPath(curveBetweenShapes(at(name), cell(waitsAt)))} />
            )}
            <ThreadShape scene={scene} thread={seen}>
              <ThreadContent scene={scene} thread={seen} />
            </ThreadShape>
          </g>
        )
      })}
      {/* A message between two threads needs this space for its own label. */}
      {firstWait && !mail && picture.frame.inFlight.length === 0 && (
        <ThreadsText {...pointOnCurve(firstWait, 0.5)} outline={8} text="waits for" />
      )}
      {[...plan.cells].map(([name, spot]) => {
        const kind = survey.code.shared[name]?.kind as string
        const isChanged = lastAccess?.on === name && lastAccess.op !== 'read' && !lastAccess.answer.waits
        // The last arrival resets the barrier's count at once.
        const text = kind === 'barrier' && isChanged ? 'open' : formatSharedObjectValue(survey, name)
        const isRaced = scene.racedVariable === name
        return (
          <g key={name} transform={`translate(${formatSvgPoint(spot)})`} data-shared={name}>
            <rect
              {...(isChanged ? paintShape('changed', 2.5) : (CELL_PAINTS[kind] ?? SYNCHRONIZER_PAINT))}
              {...rectCenteredAt(ORIGIN_POINT, spot.width, spot.height)}
              rx={kind === 'variable' || kind === 'tally' ? 4 : 21}
            />
            <ThreadsText
              x={0}
              y={0}
              size={text.length > 2 ? 14 : 22}
              tone="strong"
              text={text}
              data-value-is={isChanged ? 'new' : undefined}
            />
            <ThreadsText x={0} y={33.5} tone="strong" text={name} />
            <ThreadsText
              x={0}
              y={50.5}
              tone={isRaced ? 'failed' : 'plain'}
              text={isRaced ? 'race' : kind === 'tally' ? 'count' : truncateTextToWidth(kind, spot.width + 14, 12)}
            />
          </g>
        )
      })}
      {actor && lastAccess && <AccessArrow thread={at(actor)} cell={cell(lastAccess.on)} used={lastAccess} />}
      {mail && (
        <LabeledArrow
          way={curveOfWaitForGraphEdge(at(mail.from), at(mail.to), plan.area)}
          text={`send ${mail.value}`}
          position={0.5}
        />
      )}
    </>
  )
}

function HeldLockLine({ curve }: { curve: BezierCurve }) {
  return (
    <>
      <path {...paintLine('strong', 1.75)} d={curveToSvgPath(curve)} />
      <ThreadsText {...pointOnCurve(curve, 0.78)} dy={-4.5} outline={8} text="holds" />
    </>
  )
}

interface AccessArrowProps {
  thread: CenteredBox
  cell: CenteredBox
  used: NonNullable<ThreadsViewModel['lastAccess']>
}

function AccessArrow({ thread, cell, used: { op, value = 0, answer } }: AccessArrowProps) {
  const way = op === 'read' ? curveBetweenShapes(cell, thread) : curveBetweenShapes(thread, cell)
  const addend = value < 0 ? `− ${-value}` : `+ ${value}`
  const text = op === 'read' || op === 'write' ? `${op} ${answer.value}` : op === 'add' ? addend : op
  return <LabeledArrow way={way} text={text} position={op === 'read' ? 0.6 : 0.4} />
}

function LabeledArrow({ way, text, position }: { way: BezierCurve; text: string; position: number }) {
  const box = rectCenteredAt(pointOnCurve(way, position), estimateTextWidth(text, 17) + 20, 24)
  return (
    <FigureArrow path={way} tone="message" width={3}>
      <LabeledBox box={box} tone="message" font="code" weight={700} text={text} />
    </FigureArrow>
  )
}
