import { SHARED_MEMORY_ADDRESS } from '../../../protocols/threads/state.ts'
import type { ThreadStatus } from '../../../protocols/threads/survey.ts'
import { estimateTextWidth, fitText } from '../../../scene/fitText.ts'
import {
  type BezierCurve,
  curveToSvgPath,
  formatSvgPoint,
  type PixelRect,
  pointOnCurve,
} from '../../../scene/geometry.ts'
import { type Plan, type Spot, waitWay, wayBetween } from '../drawing/plan.ts'
import { cellWords, localWords, PHASES, type Picture } from '../picture.ts'
import styles from './figure.module.css'
import { threadClass, WaitArrow } from './marks.tsx'

const around = ({ width, height }: Spot, more = 0) => ({
  x: -width / 2 - more,
  y: -height / 2 - more,
  width: width + 2 * more,
  height: height + 2 * more,
})

/** Draws the threads above their shared objects, with the held locks, the wait-for graph and the last memory access. */
export function Machine({
  picture,
  plan,
  room,
  chosen,
}: {
  picture: Picture
  plan: Plan
  room: PixelRect
  chosen?: unknown
}) {
  const { survey, actor, lastAccess } = picture
  const { deadlocked, race } = survey
  const at = (name: string) => plan.nodes.get(name) as Spot
  const cell = (name: string) => plan.cells.get(name) as Spot
  const band = plan.nodes.get(SHARED_MEMORY_ADDRESS)
  const isTold = (name: string, on: string) => name === actor && on === lastAccess?.on
  return (
    <>
      {band && (
        <rect className={styles.ground} transform={`translate(${formatSvgPoint(band)})`} {...around(band)} rx={12} />
      )}
      {survey.threads.map((seen) => {
        const { name, holds, waitsAt } = seen
        const isDead = deadlocked.includes(name)
        return (
          <g key={name}>
            {survey.waitsFor(seen).map((other) => (
              <WaitArrow
                key={other}
                from={name}
                to={other}
                d={curveToSvgPath(waitWay(at(name), at(other), room))}
                isDead={isDead}
              />
            ))}
            {holds.map(
              (on) =>
                !isTold(name, on) && (
                  <Tie key={on} way={wayBetween(at(name), cell(on))} look={styles.holds} words="holds" />
                ),
            )}
            {waitsAt && !isTold(name, waitsAt) && (
              <Tie way={wayBetween(at(name), cell(waitsAt))} look={isDead ? styles.waitsForEver : styles.waitsAt} />
            )}
            <Card seen={seen} spot={at(name)} className={threadClass(picture, seen)} isChosen={name === chosen} />
          </g>
        )
      })}
      {[...plan.cells].map(([name, spot]) => {
        const kind = survey.code.shared[name]?.kind as string
        const words = cellWords(survey, name)
        const isChanged = lastAccess?.on === name && lastAccess.op !== 'read' && !lastAccess.answer.waits
        const isRaced = race?.on === name
        return (
          <g
            key={name}
            transform={`translate(${formatSvgPoint(spot)})`}
            className={`${styles.cell} ${styles[kind] ?? ''} ${isChanged ? styles.changed : ''}`}
            data-shared={name}
          >
            <rect {...around(spot)} rx={kind === 'variable' || kind === 'tally' ? 4 : 21} />
            <text
              className={styles.value}
              data-value-is={isChanged ? 'new' : undefined}
              dy="0.35em"
              fontSize={words.length > 2 ? 14 : 22}
            >
              {words}
            </text>
            <text className={styles.strong} y={38}>
              {name}
            </text>
            <text className={isRaced ? styles.failed : styles.words} y={55}>
              {isRaced ? 'race' : kind === 'tally' ? 'count' : fitText(kind, spot.width + 14, 12)}
            </text>
          </g>
        )
      })}
      {actor && lastAccess && (
        <Use
          way={
            lastAccess.op === 'read'
              ? wayBetween(cell(lastAccess.on), at(actor))
              : wayBetween(at(actor), cell(lastAccess.on))
          }
          used={lastAccess}
        />
      )}
    </>
  )
}

function Card({
  seen,
  spot,
  className,
  isChosen,
}: {
  seen: ThreadStatus
  spot: Spot
  className: string
  isChosen: boolean
}) {
  const locals = localWords(seen).join('  ')
  return (
    <g
      className={className}
      transform={`translate(${formatSvgPoint(spot)})`}
      data-node={seen.name}
      data-phase={seen.phase}
    >
      {isChosen && <rect className={styles.halo} {...around(spot, 4)} rx={18} />}
      <rect className={styles.body} {...around(spot)} rx={14} />
      <text className={styles.name} y={-12}>
        {seen.name}
      </text>
      <text className={styles.words} y={6}>
        {PHASES[seen.phase]}
      </text>
      <text className={styles.code} y={25}>
        {locals.length * 8.4 > spot.width - 8 ? locals.replaceAll(' = ', '=') : locals}
      </text>
    </g>
  )
}

function Tie({ way, look, words }: { way: BezierCurve; look: string | undefined; words?: string }) {
  return (
    <>
      <path className={look} d={curveToSvgPath(way)} />
      {words && (
        <text className={`${styles.words} ${styles.onLine}`} {...pointOnCurve(way, 0.78)}>
          {words}
        </text>
      )}
    </>
  )
}

function Use({ way, used: { op, value = 0, answer } }: { way: BezierCurve; used: NonNullable<Picture['lastAccess']> }) {
  const words =
    op === 'read' || op === 'write'
      ? `${op} ${answer.value}`
      : op === 'add'
        ? value < 0
          ? `− ${-value}`
          : `+ ${value}`
        : op
  const width = estimateTextWidth(words, 17) + 20
  return (
    <g className={styles.use}>
      <path d={curveToSvgPath(way)} markerEnd="url(#head-message)" />
      <g transform={`translate(${formatSvgPoint(pointOnCurve(way, op === 'read' ? 0.6 : 0.4))})`}>
        <rect x={-width / 2} y={-12} width={width} height={24} rx={12} />
        <text className={styles.code} dy="0.35em">
          {words}
        </text>
      </g>
    </g>
  )
}
