import type { CSSProperties, ReactNode } from 'react'
import { useMeasuredSize } from '../../ui/hooks/useElementSize.ts'
import { usePageBox } from '../../ui/page/pageBox.ts'
import styles from './LivePage.module.css'
import { LIVE_UPDATE_INTERVAL_ms } from './useLiveSystem.ts'

/** A narrower board has no space for the figure between the controls and the gauges. */
const MIN_COLUMNS_WIDTH = 720

/**
 * Measures its box and passes the size to the style sheets. With container queries, the browser would compute every
 * style twice at each update.
 */
export function LiveBoard({ children }: { children: ReactNode }) {
  const [box, { width, height } = { width: 0, height: 0 }] = useMeasuredSize()
  const isUpright = usePageBox((page) => page.width < Math.min(900, page.height))
  const isStacked = isUpright || (width > 0 && width < MIN_COLUMNS_WIDTH)
  const variables = {
    '--board-width': `${width}px`,
    // The measured height may be rounded up, which would cause a scroll bar.
    '--board-height': `${height - 1}px`,
    '--unit': `${isStacked ? 4.5 : height / 100}px`,
    '--update-interval': `${LIVE_UPDATE_INTERVAL_ms}ms`,
  }
  return (
    <div
      ref={box}
      className={styles.container}
      data-live-height={isStacked ? 'stacked' : height <= 480 ? 'short' : height >= 680 ? 'tall' : 'normal'}
      data-live-narrow={!isStacked && width <= 820 ? 'board' : undefined}
    >
      <div className={styles.board} style={variables as CSSProperties}>
        {children}
      </div>
    </div>
  )
}
