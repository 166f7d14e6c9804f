import { ticks } from 'd3-array'
import { formatThreadsOutcome } from '../../../narration/threads/outcomeText.ts'
import type { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { type DiningTableLayout, PHILOSOPHER_RADIUS, pointAtDiningSeat } from '../layout/threadsLayout.ts'
import type { ThreadsScene } from '../scene.ts'
import { ThreadShape, ThreadsText, WaitForGraphArrow } from './threadShapes.tsx'

/** The SVG path of a dinner fork that points down and is 40 units long. */
const FORK = 'M0 -20V20M-6 20V9a6 6 0 0 1 12 0V20'

/** Draws the philosophers at their table. The arrows around the table are the wait-for graph. */
export function DiningPhilosophers({ scene, table }: { scene: ThreadsScene; table: DiningTableLayout }) {
  const { survey, lastAccess } = scene.picture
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
      <circle {...paintShape('background')} cx={table.x} cy={table.y} r={tableRadius} />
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
        const corners = ticks(0, 1, 20).map((t) =>
          pointAtDiningSeat(table, i + side * (gap + t * (1 - 2 * gap)), radius),
        )
        const [awaited] = survey.waitsFor(thread)
        const isDead = survey.blockedForever.includes(name)
        return (
          <g key={name}>
            <circle
              {...(thread.holds.length === 2
                ? { ...paintLine('inverse', 5), fill: 'var(--key)' }
                : paintShape('faint'))}
              cx={plate.x}
              cy={plate.y}
              r={15 * scale}
            />
            <g data-shared={fork}>
              <path
                {...paintLine(
                  lastAccess?.on === fork ? 'changed' : holder == null ? 'faint' : 'strong',
                  holder == null ? 2 : 3,
                )}
                strokeLinecap="round"
                d={FORK}
                transform={`translate(${formatSvgPoint(forkAt)}) rotate(${(-360 * forkSeat) / seats}) scale(${scale})`}
              />
              {hasForkNumbers && (
                <ThreadsText
                  tone="strong"
                  text={i + 1}
                  {...pointAtDiningSeat(table, forkSeat, tableRadius - (holder == null ? 50 : 34) * scale - 11)}
                />
              )}
            </g>
            {awaited !== undefined && awaited !== name && (
              <>
                <WaitForGraphArrow from={name} to={awaited} path={{ corners }} isDead={isDead} />
                <ThreadsText
                  {...pointAtDiningSeat(table, i + side / 2, radius)}
                  tone={isDead ? 'failed' : 'plain'}
                  outline={8}
                  text={waitsAt ?? ''}
                />
              </>
            )}
            <ThreadShape scene={scene} thread={thread}>
              <ThreadsText x={0} y={0} size={17} tone="strong" text={name} />
              {(thread.phase === 'done' || thread.phase === 'killed') && (
                <ThreadsText
                  x={PHILOSOPHER_RADIUS - 3}
                  y={4.5 - PHILOSOPHER_RADIUS}
                  tone="strong"
                  outline={8}
                  text={thread.phase === 'done' ? '✓' : '✕'}
                />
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
  const status =
    survey.busy.length === 0
      ? survey.outcome && formatThreadsOutcome(survey.outcome)
      : `${waiting} blocked, ${survey.ready.length} ready`
  return (
    <>
      {problem && <ThreadsText x={x} y={isSmall ? y : y - 10} size={isSmall ? 13 : 24} tone="failed" text={problem} />}
      {!isSmall && status && <ThreadsText x={x} y={y + 13.5} text={status} />}
    </>
  )
}
