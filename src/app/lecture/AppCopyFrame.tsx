import { type CSSProperties, type RefObject, useEffect, useRef, useState } from 'react'
import { getInitialUrlOfCopy, startAppCopy } from '../routing/appCopy.ts'

interface AppCopyFrameProps {
  /** A result of `formatAppUrl`. Only the first value counts, because the copy then follows messages. */
  readonly url: string
  readonly title: string
  readonly style: CSSProperties
  readonly ref?: RefObject<HTMLIFrameElement | null>
}

/** An iframe with a second copy of the app, which the user can see but not operate. */
export function AppCopyFrame({ url, title, style, ref }: AppCopyFrameProps) {
  const ownRef = useRef<HTMLIFrameElement>(null)
  const frame = ref ?? ownRef
  const [firstUrl] = useState(url)
  const [error, setError] = useState<Error>()
  useEffect(() => {
    startAppCopy(frame.current?.contentWindow ?? null, firstUrl).catch(setError)
  }, [frame, firstUrl])
  if (error) return <p role="status">No preview is available, because {error.message}</p>
  return <iframe ref={frame} title={title} src={getInitialUrlOfCopy(firstUrl)} inert style={style} />
}
