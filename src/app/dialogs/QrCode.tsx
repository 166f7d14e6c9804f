import { type ReactNode, useEffect, useState } from 'react'
import { IS_OPENED_FROM_DISK } from '../routing/currentLink.ts'
import { HAS_NOTES_INSIDE_FILE, isLocalOnlyLink } from '../routing/shareLinks.ts'
import styles from './QrCode.module.css'

/** With a longer link, the squares of the QR code are too small to scan from the back of a lecture hall. */
const MAX_QR_LINK_LENGTH = 600

/** Returns the reason why an audience cannot open the link by QR code, or undefined if it can. */
export function explainWhyNoQrCode(link: string | undefined): string | undefined {
  if (IS_OPENED_FROM_DISK)
    return 'Clusterscope runs from a file on your disk, so a QR code would not work on other devices. Share a file instead.'
  if (HAS_NOTES_INSIDE_FILE)
    return 'This copy of Clusterscope contains your speaker notes, so a QR code would share them. Share a file without notes instead.'
  if (link === undefined || link.length > MAX_QR_LINK_LENGTH)
    return 'This page has no link that is short enough for a QR code. Share a link or a file through your course platform instead.'
  return isLocalOnlyLink(link)
    ? 'This link works only on this computer. To show a QR code, open Clusterscope from a server that your audience can reach.'
    : undefined
}

/** The longest URL that is shown in full beside a QR code. Few people would type a longer one. */
const MAX_READABLE_URL_LENGTH = 100

/**
 * Returns the URL to show beside a QR code, without "https://". If the link holds a whole scenario or many settings,
 * returns only the URL of the site, and `isComplete` is false.
 */
export function formatReadableUrl(link: string): { readonly text: string; readonly isComplete: boolean } {
  const text = link.replace(/^https:\/\//, '')
  const isComplete = text.length <= MAX_READABLE_URL_LENGTH
  return { text: isComplete ? text : text.replace(/[?#].*/, ''), isComplete }
}

interface QrCodeProps {
  link: string | undefined
  className?: string
  children?: ReactNode
}

/** Shows the QR code of a link with a caption, or the reason why there is no code. */
export function QrCode({ link, className = '', children }: QrCodeProps) {
  const reason = explainWhyNoQrCode(link)
  const path = useQrPath(reason === undefined ? link : undefined)
  if (reason !== undefined) return <p>{reason}</p>
  return (
    path && (
      <>
        <svg
          className={`${styles.code} ${className}`}
          viewBox={`0 0 ${path.size} ${path.size}`}
          role="img"
          aria-label={`QR code for ${link}`}
        >
          <path d={path.d} />
        </svg>
        {children}
      </>
    )
  )
}

interface QrPath {
  readonly size: number
  readonly d: string
}

/** Returns the dark squares of the link's QR code as one SVG path, or undefined until it is computed. */
function useQrPath(link: string | undefined): QrPath | undefined {
  const [code, setCode] = useState<QrPath>()
  useEffect(() => {
    if (link === undefined) return
    void import('uqr').then(({ encode }) => {
      const { data, size } = encode(link, { ecc: 'M', border: 2 })
      const dark = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])))
      setCode({ size, d: dark.join('') })
    })
  }, [link])
  return code
}
