import { useRef, useState } from 'react'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import styles from './SpeakerView.module.css'

/** The width at which the mirror renders before it is scaled down. */
const PRESENTATION_WIDTH_px = 1920

/** A scaled-down iframe that shows the current or the next step of the presentation window. */
export function PresentationMirror({
  name,
  link,
  isAhead = false,
}: {
  name: string
  link: string | undefined
  isAhead?: boolean
}) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width ?? 0
  // Set the URL only once. After that, the iframe follows the presentation window by itself.
  const [initialUrl] = useState(
    () => `?follow=${name}${isAhead ? '&ahead' : ''}${link === undefined ? '' : new URL(link).hash}`,
  )
  return (
    <div className={styles.mirror} ref={box}>
      <iframe
        title={isAhead ? 'Preview of the next step' : 'Audience view'}
        src={initialUrl}
        inert
        style={{ transform: `scale(${width / PRESENTATION_WIDTH_px})` }}
      />
      {link === undefined && <p>This run is too large to preview here.</p>}
    </div>
  )
}
