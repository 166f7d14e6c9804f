import { useState } from 'react'
import { Button } from '../../../../ui/controls/Button.tsx'
import { Popup } from '../../../../ui/menus/Popup.tsx'
import menus from '../../controls/Menus.module.css'
import { BuiltInTextPicker } from '../../controls/menuFields.tsx'

interface WordCountTextPickerProps {
  onFile(file: File): void
  onBuiltIn(urlSegment: string): void
}

/** A popup for choosing another text to count: a user's file or a built-in text. */
export function WordCountTextPicker({ onFile, onBuiltIn }: WordCountTextPickerProps) {
  const [open, setOpen] = useState(false)
  return (
    <Popup
      trigger={<Button>Change text…</Button>}
      side="bottom"
      open={open}
      onOpenChange={setOpen}
      aria-label="Input text"
    >
      <div className={menus.form}>
        <label>
          <span>Open a text file (it is not uploaded)</span>
          <input
            type="file"
            accept=".txt,.md,.csv,.log,text/*"
            onChange={({ target }) => {
              const file = target.files?.[0]
              if (file === undefined) return
              setOpen(false)
              onFile(file)
            }}
          />
        </label>
        <BuiltInTextPicker
          onChoose={({ path }) => {
            setOpen(false)
            onBuiltIn(path.replace(/^texts\/|\.txt$/g, ''))
          }}
        />
      </div>
    </Popup>
  )
}
