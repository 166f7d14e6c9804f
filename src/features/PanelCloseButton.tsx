import { X } from 'lucide-react'
import { closePanel } from '../store/panel.ts'
import { Button } from '../ui/controls/Button.tsx'

export function PanelCloseButton() {
  return (
    <Button weight="quiet" aria-label="Close" title="Close (Esc)" onClick={closePanel}>
      <X size={18} />
    </Button>
  )
}
