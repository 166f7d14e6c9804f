import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'

/** Shows a dialog over any page, for code outside React that needs an answer before it can continue. */
export function askInDialog<Answer>(render: (answer: (value: Answer) => void) => ReactNode): Promise<Answer> {
  const container = document.body.appendChild(document.createElement('div'))
  const root = createRoot(container)
  return new Promise<Answer>((resolve) => root.render(render(resolve))).finally(() => {
    root.unmount()
    container.remove()
  })
}
