import { formatThreadsOutcome } from '../../../narration/threads/outcomeText.ts'
import type { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { type DiningTableLayout, PHILOSOPHER_RADIUS, pointAtDiningSeat } from '../layout/threadsLayout.ts'
import styles from './figure.module.css'
import { ThreadShape, type ThreadsFigureProps, WaitForGraphArrow } from './threadShapes.tsx'

/** The SVG path of a dinner fork that points down and is 40 units long. */
const FORK = 'M0 -20V20M-6 20V9a6 6 0 0 1 12 0V20'

/** Draws the philosophers at their table. The arrows around the table are the wait-for graph. */
export function DiningPhilosophers({ table, ...figure }: ThreadsFigureProps & { table: DiningTableLayout }) {
  const { survey, lastAccess } = figure.picture
  const { radius, seats } = table

  const tableRadius = radius - PHILOSOPHER_RADIUS - 6
  const scale = Math.min(1.1, tableRadius / 130)
  // A small table has space for the word "deadlock" or for the numbers of the forks, but not for both.
  const hasForkNumbers = tableRadius > 80 || survey.deadlocked.length + survey.livelocked.length === 0
  /**
   * Converts a distance in pixels, along a circle with the radius `circle`, into an angle. The unit of the angle is the
   * distance from one seat to the next.
   */
  const arcToSeats = (pixels: number, circle: number) => (pixels / circle / (2 * Math.PI)) * seats

  return (
    <>
      <circle className={styles.ground} cx={table.x} cy={table.y} r={tableRadius} />
      <TableStatus survey={survey} x={table.x} y={table.y} isSmall={tableRadius < 150} />
      {survey.threads.map((thread, i) => {
        const { name, waitsAt } = thread
        const fork = `fork ${i + 1}`
        const holder = survey.memory.cells[fork]?.holder
        const handOffset = arcToSeats(30 * scale, tableRadius - 24 * scale)
        const forkSeat = holder == null ? i - 0.5 : holder === name ? i - handOffset : i - 1 + handOffset
        const forkAt = pointAtDiningSeat(table, forkSeat, tableRadius - (holder == null ? 30 : 12) * scale)
        const plate = pointAtDiningSeat(table, i, tableRadius - 26 * scale)
        const side = waitsAt === fork ? -1 : 1
        const gap = arcToSeats(PHILOSOPHER_RADIUS + 6, radius)
        const [from, to] = [gap, 1 - gap].map((part) =>
          formatSvgPoint(pointAtDiningSeat(table, i + side * part, radius)),
        )
        const [awaited] = survey.waitsFor(thread)
        const isDead = survey.blockedForever.includes(name)
        return (
          <g key={name}>
            <circle
              className={thread.holds.length === 2 ? styles.meal : styles.plate}
              cx={plate.x}
              cy={plate.y}
              r={15 * scale}
            />
            <g
              className={`${styles.fork} ${holder == null ? '' : styles.held} ${lastAccess?.on === fork ? styles.touched : ''}`}
              data-shared={fork}
            >
              <path
                d={FORK}
                transform={`translate(${formatSvgPoint(forkAt)}) rotate(${(-360 * forkSeat) / seats}) scale(${scale})`}
              />
              {hasForkNumbers && (
                <text
                  className={styles.strong}
                  dy="0.35em"
                  {...pointAtDiningSeat(table, forkSeat, tableRadius - (holder == null ? 50 : 34) * scale - 11)}
                >
                  {i + 1}
                </text>
              )}
            </g>
            {awaited !== undefined && awaited !== name && (
              <>
                <WaitForGraphArrow
                  from={name}
                  to={awaited}
                  d={`M${from}A${radius} ${radius} 0 0 ${side > 0 ? 0 : 1} ${to}`}
                  isDead={isDead}
                />
                <text
                  className={`${isDead ? styles.failed : styles.text} ${styles.onLine}`}
                  dy="0.35em"
                  {...pointAtDiningSeat(table, i + side / 2, radius)}
                >
                  {waitsAt}
                </text>
              </>
            )}
            <ThreadShape {...figure} thread={thread}>
              <text className={styles.name} dy="0.35em">
                {name}
              </text>
              {(thread.phase === 'done' || thread.phase === 'killed') && (
                <text
                  className={`${styles.strong} ${styles.onLine}`}
                  x={PHILOSOPHER_RADIUS - 3}
                  y={-PHILOSOPHER_RADIUS + 9}
                >
                  {thread.phase === 'done' ? '✓' : '✕'}
                </text>
              )}
            </ThreadShape>
          </g>
        )
      })}
    </>
  )
}

/** Draws the text in the middle of the table: a deadlock or livelock, and how many threads are blocked. */
function TableStatus({ survey, x, y, isSmall }: Point & { survey: ThreadsSnapshot; isSmall: boolean }) {
  const problem = survey.deadlocked.length > 0 ? 'deadlock' : survey.livelocked.length > 0 ? 'livelock' : undefined
  const waiting = survey.threads.filter(({ phase }) => phase === 'waiting').length
  return (
    <>
      {problem && (
        <text className={styles.violation} x={x} y={isSmall ? y + 5 : y - 2} fontSize={isSmall ? 13 : 24}>
          {problem}
        </text>
      )}
      {!isSmall && (
        <text className={styles.text} x={x} y={y + 18}>
          {survey.busy.length === 0
            ? survey.outcome && formatThreadsOutcome(survey.outcome)
            : `${waiting} blocked, ${survey.ready.length} ready`}
        </text>
      )}
    </>
  )
}
