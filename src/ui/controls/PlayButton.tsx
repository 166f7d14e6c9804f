import { Pause, Play } from 'lucide-react'
import { Button } from './Button.tsx'
import styles from './PlayButton.module.css'

/** The play/pause button in the middle of `TimelineNavigationButtons`, for pages that can play automatically. */
export function PlayButton({ playing, onClick }: { playing: boolean; onClick(): void }) {
  const [label, Icon] = playing ? ['Pause', Pause] : ['Play', Play]
  return (
    <Button weight="solid" className={styles.play} aria-label={label} title={`${label} (Space)`} onClick={onClick}>
      <Icon size={19} />
    </Button>
  )
}
