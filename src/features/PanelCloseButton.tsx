import { X } from 'lucide-react'
import { closePanel } from '../store/panel.ts'
import { Button } from '../ui/controls/Button.tsx'

export function PanelCloseButton({ className }: { className?: string }) {
  return (
    <Button className={className} weight="quiet" aria-label="Close" title="Close (Esc)" onClick={closePanel}>
      <X size={18} aria-hidden="true" />
    </Button>
  )
}
