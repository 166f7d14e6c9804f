import { X } from 'lucide-react'
import { Button } from '../../ui/controls/Button.tsx'
import { setPredictMode } from './quizControls.ts'

export function ExitPredictModeButton() {
  return (
    <Button
      weight="quiet"
      aria-label="Stop predicting"
      title="Stop predicting (Q)"
      onClick={() => setPredictMode(false)}
    >
      <X size="1.25em" />
    </Button>
  )
}
