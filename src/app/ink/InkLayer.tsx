import { type CSSProperties, useEffect, useMemo, useSyncExternalStore } from 'react'
import { createPortal } from 'react-dom'
import { isAppCopyIframe } from '../../store/embedded.ts'
import styles from './InkLayer.module.css'
import { InkToolbar } from './InkToolbar.tsx'
import { findInkLocation, subscribeToInkLocation } from './inkLocation.ts'
import { BOARD_SCREEN, clearInk, type InkLocation, undoInk } from './inkStorage.ts'
import { closeInkTools, inkEdits, useInkTools } from './inkTools.ts'
import { PenSurface } from './PenSurface.tsx'
import { PointerSurface } from './PointerSurface.tsx'
import { StrokeShape } from './StrokeShape.tsx'
import { placeStroke } from './strokeAnchors.ts'
import { type ScreenInk, useScreenInk } from './useScreenInk.ts'
import { type ScreenLayout, useScreenLayout } from './useScreenLayout.ts'

/** The ink and the drawing tools of presenter mode. */
export function InkLayer() {
  const { tool, isBoardOpen } = useInkTools()
  const documentName = useSyncExternalStore(subscribeToInkLocation, () => findInkLocation()?.document)
  const screen = useSyncExternalStore(subscribeToInkLocation, () => findInkLocation()?.screen)
  const location = useMemo(
    () =>
      documentName && screen ? { document: documentName, screen: isBoardOpen ? BOARD_SCREEN : screen } : undefined,
    [documentName, screen, isBoardOpen],
  )
  const ink = useScreenInk(location)
  useEffect(() => closeInkTools, [])
  useEffect(() => {
    // The class must see the screen that the remote has opened. A preview only copies the presentation's board.
    if (screen !== undefined && !isAppCopyIframe) return () => useInkTools.setState({ isBoardOpen: false })
    return undefined
  }, [screen])
  useEffect(() => {
    inkEdits.undo = location && (() => undoInk(location))
    inkEdits.clear = location && (() => clearInk(location, 'screen'))
  }, [location])
  const isNeeded = tool !== undefined || isBoardOpen || ink.strokes.length > 0
  return isNeeded ? <InkOverlay location={location} ink={ink} /> : null
}

function InkOverlay({ location, ink }: { location: InkLocation | undefined; ink: ScreenInk }) {
  const { tool, isBoardOpen } = useInkTools()
  const layout = useScreenLayout(ink.strokes.some(({ anchors }) => anchors.length > 0))
  // The layer is outside the app's element, so that drawing does not cause the screen to be measured again.
  return createPortal(
    <aside className={styles.layer} style={describeFooter(layout)} aria-label="Ink">
      <div className={styles.sheet}>
        {isBoardOpen && <div className={styles.board} data-board />}
        <svg aria-hidden="true" data-ink>
          {ink.strokes.map((stroke, i) => (
            <StrokeShape
              key={i}
              points={placeStroke(stroke, layout.landmarks, layout.window)}
              windowSize={layout.window}
            />
          ))}
        </svg>
        {tool === 'pen' && location && (
          <PenSurface
            key={location.document + location.screen}
            location={location}
            isBoard={isBoardOpen}
            windowSize={layout.window}
          />
        )}
        {tool === 'pointer' && <PointerSurface />}
      </div>
      {tool && <InkToolbar location={location} ink={ink} />}
      <span className="visually-hidden" aria-live="polite">
        {isBoardOpen && 'A blank board covers the page.'}
      </span>
    </aside>,
    document.body,
  )
}

/** The sheet has a hole for the footer, so that its buttons work while the pen is on. The toolbar avoids it too. */
function describeFooter({ footer, window }: ScreenLayout): CSSProperties {
  const { x = 0, y = window.height, width = 0, height = 0 } = footer ?? {}
  const isAtTop = y < window.height / 2
  return {
    '--sheet-outline': `path(evenodd, "M0 0H${window.width}V${window.height}H0ZM${x} ${y}h${width}v${height}h${-width}Z")`,
    '--footer-beside': `${isAtTop ? window.width - x : 0}px`,
    '--footer-below': `${isAtTop ? 0 : window.height - y}px`,
  } as CSSProperties
}
