import { X } from 'lucide-react'
import { Button } from '../../ui/controls/Button.tsx'
import { setPredicting } from './quizControls.ts'

export function StopPredictingButton() {
  return (
    <Button
      weight="quiet"
      aria-label="Stop predicting"
      title="Stop predicting (Q)"
      onClick={() => setPredicting(false)}
    >
      <X size="1.25em" />
    </Button>
  )
}
