import { padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { JOB_TEXT_SIZE } from '../layout/jobLayout.ts'
import type { MapReduceNodeChip } from '../layout/nodeChips.ts'
import styles from './MapReduceNodeRow.module.css'

/** Draws the client, the namenode, the master and the workers. Each worker is both a tasktracker and a datanode. */
export function MapReduceNodeRow({ chips }: { chips: readonly MapReduceNodeChip[] }) {
  return chips.map(({ address, label = '', x, y, width, height, status, slow, noteSide, active, selected }) => {
    const box = { x: 0, y: 0, width, height }
    const round = Math.min(8, height / 3)
    const isDown = status === 'down'
    const tone = isDown || (slow !== 1 && label) ? 'failed' : active || selected ? 'strong' : 'muted'
    return (
      <g
        key={address}
        className={styles.chip}
        data-node={address}
        data-standing={status}
        transform={`translate(${x} ${y})`}
      >
        <title>{slow === 1 ? address : `${address}, ${slow} times slower`}</title>
        <rect
          className={styles.frame}
          {...box}
          rx={round}
          {...paintShape(tone, active ? 2.25 : 1.5)}
          {...(isDown && { fill: 'url(#hatch-fail)' })}
        />
        {selected && <rect {...paintLine('strong', 2)} {...padRect(box, 3.5)} rx={round + 3} />}
        <FigureText
          {...rectCenter(box)}
          anchor="middle"
          weight={600}
          tone={isDown || active || selected ? 'strong' : 'plain'}
          outline={isDown ? 5 : 0}
          text={label}
        />
        {slow !== 1 && label && noteSide && (
          <FigureText
            x={width / 2}
            y={noteSide === 'below' ? height + 10.5 : -10.5}
            anchor="middle"
            size={JOB_TEXT_SIZE}
            tone="failed"
            weight={600}
            text={`${slow}× slower`}
          />
        )}
      </g>
    )
  })
}
