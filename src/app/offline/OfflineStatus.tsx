import { useEffect, useState } from 'react'
import { formatCount } from '../../engine/text/plural.ts'
import { Button } from '../../ui/controls/Button.tsx'
import styles from './OfflineStatus.module.css'
import { countDownloadedFiles, downloadForOfflineUse, type OfflineState, useOfflineState } from './serviceWorker.ts'

const TEXTS: Readonly<Record<OfflineState, string>> = {
  unknown: 'Not ready for offline use yet.',
  unavailable: 'Offline use is not available at this address or in this browser.',
  metered: 'To save data, only the pages that you have opened work offline.',
  downloading: 'Downloading for offline use…',
  failed: 'The download for offline use failed. Check your connection and your free storage.',
  ready: 'Ready for offline use. Python works offline after its first use.',
}

const SINGLE_FILE_TEXT = 'This file works offline from your disk. It does not include Python.'

/** Says whether the app works without a network, and offers the download if the app does not start it itself. */
export function OfflineStatus() {
  const state = useOfflineState()
  if (import.meta.env.IS_SINGLE_FILE) return <p className={styles.status}>{SINGLE_FILE_TEXT}</p>
  return (
    <p className={styles.status} data-offline={state}>
      <span role="status">{TEXTS[state]}</span>
      {state === 'downloading' && <DownloadProgress />}
      {(state === 'metered' || state === 'failed') && (
        <Button onClick={downloadForOfflineUse}>Download for offline use (about 18 MB)</Button>
      )}
    </p>
  )
}

function DownloadProgress() {
  const [count, setCount] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => void countDownloadedFiles().then(setCount, () => {}), 1000)
    return () => clearInterval(timer)
  }, [])
  return <span translate="no">{formatCount(count, 'file')} saved</span>
}
