import type { ReactNode } from 'react'
import type { MessageDrawingModel } from '../../scene/graphics/messagePlacement.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from '../../scene/graphics/travelPath.ts'
import styles from './ThumbnailParts.module.css'

/** Hides the text of a figure, which would be unreadable at thumbnail size. */
export function SvgGroupWithHiddenText({ children }: { children: ReactNode }) {
  return <g className={styles.wordless}>{children}</g>
}

interface ThumbnailMessagesProps {
  messages: readonly Pick<MessageDrawingModel<MessageTravelPath>, 'id' | 'curve' | 'rest'>[]
}

/** Draws each message of a thumbnail as a dot on its path. */
export function ThumbnailMessages({ messages }: ThumbnailMessagesProps) {
  return messages.map(({ id, curve, rest }) => {
    const at = pointOnTravelPath(curve, rest)
    return (
      <g key={id}>
        <path className={styles.path} d={travelPathToSvg(curve)} markerEnd="url(#head-message)" />
        <circle className={styles.message} cx={at.x} cy={at.y} r={6} />
      </g>
    )
  })
}
