import { useRef, useState } from 'react'
import { useSize } from '../../ui/useSize.ts'
import styles from './Speaker.module.css'

/** The width that a projection is drawn in. */
const PROJECTION = 1920

/** What the window that presents shows, or will show next: the same page, made small. */
export function Mirror({ name, link, isAhead = false }: { name: string; link: string | undefined; isAhead?: boolean }) {
  const box = useRef<HTMLDivElement>(null)
  const width = useSize(box)?.width ?? 0
  // It goes on by itself.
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
