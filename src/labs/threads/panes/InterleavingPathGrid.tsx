import type { ThreadState } from '../../../protocols/threads/state.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import type { ThreadsViewModel } from '../model/threadsViewModel.ts'
import styles from './ThreadsStatePane.module.css'

const [LEFT, TOP, WIDTH, HEIGHT] = [72, 8, 230, 90]

/**
 * Draws an interleaving of the threads A and B as a path through a grid. The path goes right when A runs a line, and up
 * when B runs a line. In the red square, both threads have read the counter and neither has written it, so an update
 * will be lost.
 */
export function InterleavingPathGrid({ picture: { frame, survey } }: { picture: ThreadsViewModel }) {
  const { code } = survey
  const ids = code.lineIdsOf('A')
  const at = (a: number, b: number) => ({
    x: LEFT + (a * WIDTH) / ids.length,
    y: TOP + HEIGHT - (b * HEIGHT) / ids.length,
  })
  const passed = (name: string, step: number) => {
    const { line } = frame.recording.stateAt(name, step) as ThreadState
    return line === null ? ids.length : ids.indexOf(line)
  }
  const stops = [0]
  for (let step = 0; step < frame.cursor && frame.recording.stopAfter(step) > step;) {
    step = frame.recording.stopAfter(step)
    if (step <= frame.cursor) stops.push(step)
  }
  const path = stops.map((step) => at(passed('A', step), passed('B', step)))
  const [read, write] = [ids.indexOf('add.read') + 0.5, ids.indexOf('add.write') + 0.5]
  const [from, to] = [at(read, write), at(write, read)]
  const grid = [...ids.keys(), ids.length].map(
    (i) => `M${formatSvgPoint(at(i, 0))}v${-HEIGHT}M${formatSvgPoint(at(0, i))}h${WIDTH}`,
  )
  return (
    <figure>
      <figcaption>
        <b>Each order of the lines is a path through this grid.</b>{' '}
        {code.lines.has('add.lock')
          ? 'The lock keeps every path out of the red area, where an update would be lost.'
          : 'In the red area both threads have read the same value, so an update will be lost.'}
      </figcaption>
      <svg width={LEFT + WIDTH + 8} height={TOP + HEIGHT + 40} aria-hidden="true">
        <rect className={styles.square} {...from} width={to.x - from.x} height={to.y - from.y} rx={8} />
        <path className={styles.grid} d={grid.join('')} />
        {ids.map((id, i) => (
          <g key={id}>
            <text {...at(i + 0.5, 0)} dy={18} textAnchor="middle">
              {id.replace('add.', '')}
            </text>
            <text {...at(0, i + 0.5)} dx={-8} dy={4} textAnchor="end">
              {id.replace('add.', '')}
            </text>
          </g>
        ))}
        <text {...at(ids.length / 2, 0)} dy={36} textAnchor="middle" fontWeight={700}>
          A
        </text>
        <text {...at(0, ids.length / 2)} dx={-LEFT} dy={4} fontWeight={700}>
          B
        </text>
        <path className={styles.path} d={`M${path.map(formatSvgPoint).join('L')}`} />
        <circle cx={path.at(-1)?.x} cy={path.at(-1)?.y} r={6} />
      </svg>
    </figure>
  )
}
