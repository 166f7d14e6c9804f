import type { InputReplicaShape } from '../../layout/jobFrameLayout.ts'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { CenteredText, ColumnArrow, DocumentShape } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'

interface InputBlockReplicasProps {
  marks: readonly InputReplicaShape[]
  layout: JobLayout
  /**
   * Returns the CSS class for a split's replicas. It dims or highlights them while the user follows a word through the
   * job.
   */
  look: (split: number) => string | undefined
}

/** Draws the datanodes of each block's write pipeline in order. A replica becomes solid once it is stored. */
export function InputBlockReplicas({ marks, layout, look }: InputBlockReplicasProps) {
  const { fontSizes, zoom } = layout
  return (
    <g>
      {marks.map((replica, i) => {
        const { split, worker, stored, x, y, height } = replica
        const before = marks[i - 1]
        return (
          <g
            key={`${split} ${worker}`}
            className={look(split)}
            data-node={worker}
            data-replica={`${split} ${worker}`}
            data-stored={stored}
          >
            {before?.split === split && (
              <ColumnArrow from={before.x + before.width + 2} to={x - 4} y={y + height / 2} pale={!stored} />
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
      })}
    </g>
  )
}
