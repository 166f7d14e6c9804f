import { type ReactNode, useEffect, useState } from 'react'
import styles from './QrCode.module.css'
import { isOfThisMachine } from './useLink.ts'

/** A code of more characters has modules too small for the last row of a room. */
const LONGEST_LINK = 600

/** Why nobody else gets to an address; undefined where they do. */
export function whyNobodyElse(link: string | undefined): string | undefined {
  if (link === undefined || link.length > LONGEST_LINK)
    return 'The link to this run is too long for a QR code. Show a built-in scenario instead, or save this one as a file and share the file.'
  return isOfThisMachine(link)
    ? 'This link works only on this computer. To show a QR code, open Clusterscope from a server that your audience can reach.'
    : undefined
}

/** The code of an address with what is said under it, or why there is none. */
export function QrCode({
  link,
  className = '',
  children,
}: {
  link: string | undefined
  className?: string | undefined
  children?: ReactNode
}) {
  const why = whyNobodyElse(link)
  const path = useCode(why === undefined ? link : undefined)
  if (why !== undefined) return <p>{why}</p>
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

interface Code {
  readonly size: number
  readonly d: string
}

/** The dark modules of a link's code as one path; undefined until it is drawn. */
function useCode(link: string | undefined): Code | undefined {
  const [code, setCode] = useState<Code>()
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
