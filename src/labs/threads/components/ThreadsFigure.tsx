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
import { type CenteredBox, curveBetweenShapes, curveOfWaitForGraphEdge } from '../layout/threadsLayout.ts'
import {
  formatSharedObjectValue,
  formatThreadLocals,
  THREAD_PHASE_LABELS,
  type ThreadsViewModel,
} from '../model/threadsViewModel.ts'
import { DiningPhilosophers } from './DiningPhilosophers.tsx'
import styles from './figure.module.css'
import { ThreadShape, type ThreadsFigureProps, WaitForGraphArrow } from './threadShapes.tsx'

/** Draws the dining philosophers at their table, and any other program as threads above their shared memory. */
export function ThreadsFigure(props: ThreadsFigureProps) {
  const { table } = props.plan
  return table ? <DiningPhilosophers {...props} table={table} /> : <SharedMemoryFigure {...props} />
}

/** Draws the threads above their shared objects, with the held locks, the wait-for graph and the last memory access. */
function SharedMemoryFigure({ picture, plan, chosen }: ThreadsFigureProps) {
  const { survey, actor, lastAccess, mail } = picture
  const { blockedForever, race } = survey
  const at = (name: string) => plan.nodes.get(name) as CenteredBox
  const cell = (name: string) => plan.cells.get(name) as CenteredBox
  const band = plan.nodes.get(SHARED_MEMORY_ADDRESS)
  const [firstWait] = survey.threads.flatMap((thread) =>
    survey.waitsFor(thread).map((other) => curveOfWaitForGraphEdge(at(thread.name), at(other), plan.area)),
  )
  const isLastAccess = (name: string, on: string) => name === actor && on === lastAccess?.on
  return (
    <>
      {band && <rect className={styles.ground} {...rectCenteredAt(band, band.width, band.height)} rx={12} />}
      {survey.threads.map((seen) => {
        const { name, holds, waitsAt } = seen
        const locals = formatThreadLocals(seen).join('  ')
        const isDead = blockedForever.includes(name)
        return (
          <g key={name}>
            {survey.waitsFor(seen).map((other) => (
              <WaitForGraphArrow
                key={other}
                from={name}
                to={other}
                d={curveToSvgPath(curveOfWaitForGraphEdge(at(name), at(other), plan.area))}
                isDead={isDead}
              />
            ))}
            {holds.map(
              (on) =>
                !isLastAccess(name, on) && <HeldLockLine key={on} curve={curveBetweenShapes(at(name), cell(on))} />,
            )}
            {waitsAt && !isLastAccess(name, waitsAt) && (
              <path
                className={isDead ? styles.waitsForever : styles.waitsAt}
                d={curveToSvgPath(curveBetweenShapes(at(name), cell(waitsAt)))}
              />
            )}
            <ThreadShape picture={picture} thread={seen} plan={plan} chosen={chosen}>
              <text className={styles.name} y={-12}>
                {name}
              </text>
              <text className={styles.text} y={6}>
                {THREAD_PHASE_LABELS[seen.phase]}
              </text>
              <text className={styles.code} y={25}>
                {estimateTextWidth(locals, 14, 'code') > at(name).width - 8 ? locals.replaceAll(' = ', '=') : locals}
              </text>
            </ThreadShape>
          </g>
        )
      })}
      {/* A message between two threads needs this space for its own label. */}
      {firstWait && !mail && picture.frame.inFlight.length === 0 && (
        <text className={`${styles.text} ${styles.onLine}`} {...pointOnCurve(firstWait, 0.5)} dy="0.35em">
          waits for
        </text>
      )}
      {[...plan.cells].map(([name, spot]) => {
        const kind = survey.code.shared[name]?.kind as string
        const isChanged = lastAccess?.on === name && lastAccess.op !== 'read' && !lastAccess.answer.waits
        // The last arrival resets the barrier's count at once.
        const text = kind === 'barrier' && isChanged ? 'open' : formatSharedObjectValue(survey, name)
        const isRaced = race?.on === name
        return (
          <g
            key={name}
            transform={`translate(${formatSvgPoint(spot)})`}
            className={`${styles.cell} ${styles[kind] ?? ''} ${isChanged ? styles.changed : ''}`}
            data-shared={name}
          >
            <rect
              {...rectCenteredAt(ORIGIN_POINT, spot.width, spot.height)}
              rx={kind === 'variable' || kind === 'tally' ? 4 : 21}
            />
            <text
              className={styles.value}
              data-value-is={isChanged ? 'new' : undefined}
              dy="0.35em"
              fontSize={text.length > 2 ? 14 : 22}
            >
              {text}
            </text>
            <text className={styles.strong} y={38}>
              {name}
            </text>
            <text className={isRaced ? styles.failed : styles.text} y={55}>
              {isRaced ? 'race' : kind === 'tally' ? 'count' : truncateTextToWidth(kind, spot.width + 14, 12)}
            </text>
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
      <path className={styles.holds} d={curveToSvgPath(curve)} />
      <text className={`${styles.text} ${styles.onLine}`} {...pointOnCurve(curve, 0.78)}>
        holds
      </text>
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
  const width = estimateTextWidth(text, 17) + 20
  return (
    <g className={styles.use}>
      <path d={curveToSvgPath(way)} markerEnd="url(#head-message)" />
      <g transform={`translate(${formatSvgPoint(pointOnCurve(way, position))})`}>
        <rect {...rectCenteredAt(ORIGIN_POINT, width, 24)} rx={12} />
        <text className={styles.code} dy="0.35em">
          {text}
        </text>
      </g>
    </g>
  )
}
