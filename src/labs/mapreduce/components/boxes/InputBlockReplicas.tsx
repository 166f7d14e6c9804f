import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import { CenteredText, DocumentShape } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'

/** Draws the datanodes of each block's write pipeline in order. A replica becomes solid once it is stored. */
export function InputBlockReplicas({ replicas, layout: { fontSizes, zoom } }: JobFigureAtStep) {
  return replicas.map((replica, i) => {
    const { split, worker, stored, x, y, height } = replica
    const before = replicas[i - 1]
    return (
      <g key={`${split} ${worker}`} data-node={worker} data-replica={`${split} ${worker}`} data-stored={stored}>
        {before?.split === split && (
          <path className={styles.leader} d={`M${before.x + before.width + 4} ${y + height / 2}H${x - 4}`} />
        )}
        <DocumentShape box={replica} zoom={zoom * 0.7} className={stored ? '' : styles.pale} />
        <CenteredText
          box={replica}
          className={stored ? ink.strong : ink.faint}
          textAnchor="middle"
          fontSize={fontSizes.text}
        >
          {worker}
        </CenteredText>
      </g>
    )
  })
}
