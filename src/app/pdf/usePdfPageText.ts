import { useEffect, useState } from 'react'
import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import { readPdfPageText } from './pdfPages.ts'

/** Returns the lines of a page, or undefined until they have been read. */
export function usePdfPageText({ file, page }: PdfPageReference): readonly string[] | undefined {
  const [read, setRead] = useState<PdfPageReference & { readonly lines: readonly string[] }>()
  useEffect(() => {
    let isCurrent = true
    // The page's picture reports the error.
    void readPdfPageText({ file, page })
      .catch(() => [])
      .then((lines) => isCurrent && setRead({ file, page, lines }))
    return () => {
      isCurrent = false
    }
  }, [file, page])
  return read?.file === file && read.page === page ? read.lines : undefined
}
