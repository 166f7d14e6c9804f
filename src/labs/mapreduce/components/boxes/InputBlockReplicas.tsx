import type { JobFigureAtStep } from '../../layout/jobFrameLayout.ts'
import { ArrowBetweenJobColumns, CenteredText, DocumentShape } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'

interface InputBlockReplicasProps extends JobFigureAtStep {
  /** Returns the CSS class that dims or highlights a box, such as `split 0`, while the user follows a word. */
  look: (boxName: string) => string | undefined
}

/** Draws the datanodes of each block's write pipeline in order. A replica becomes solid once it is stored. */
export function InputBlockReplicas({ replicas, layout: { fontSizes, zoom }, look }: InputBlockReplicasProps) {
  return (
    <g>
      {replicas.map((replica, i) => {
        const { split, worker, stored, x, y, height } = replica
        const before = replicas[i - 1]
        return (
          <g
            key={`${split} ${worker}`}
            className={look(`split ${split}`)}
            data-node={worker}
            data-replica={`${split} ${worker}`}
            data-stored={stored}
          >
            {before?.split === split && (
              <ArrowBetweenJobColumns from={before.x + before.width + 2} to={x - 4} y={y + height / 2} pale={!stored} />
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
