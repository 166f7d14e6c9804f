import { X } from 'lucide-react'
import { useView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'

export function StopPredictingButton() {
  const predict = useView((view) => view.predict)
  return (
    <Button weight="quiet" aria-label="Stop predicting" title="Stop predicting (Q)" onClick={() => predict(false)}>
      <X size="1.25em" aria-hidden="true" />
    </Button>
  )
}
