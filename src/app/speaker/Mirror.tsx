import { useRef, useState } from 'react'
import { useElementSize } from '../../ui/useSize.ts'
import styles from './Speaker.module.css'

/** The width at which the mirror renders before it is scaled down. */
const PROJECTION = 1920

/** A scaled-down iframe that shows the current or the next step of the presentation window. */
export function Mirror({ name, link, isAhead = false }: { name: string; link: string | undefined; isAhead?: boolean }) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width ?? 0
  // Set the URL only once. After that, the iframe follows the presentation window by itself.
  const [address] = useState(
    () => `?follow=${name}${isAhead ? '&ahead' : ''}${link === undefined ? '' : new URL(link).hash}`,
  )
  return (
    <div className={styles.mirror} ref={box}>
      <iframe
        title={isAhead ? 'Preview of the next step' : 'Audience view'}
        src={address}
        inert
        style={{ transform: `scale(${width / PROJECTION})` }}
      />
      {link === undefined && <p>This run is too large to preview here.</p>}
    </div>
  )
}
