// A preview, an export and the speaker view are copies of the app in an iframe or a window. They have no password, and a
// private PDF may not be stored at all, so they get a PDF from the window that has opened them.
import { isAppCopyIframe, speakerViewWindowId } from '../../store/embedded.ts'

interface WindowWithPdfs {
  loadClusterscopePdf?(file: string): Promise<Uint8Array>
}

export function offerPdfsToAppCopies(loadPdf: (file: string) => Promise<Uint8Array>): void {
  Object.assign(window, { loadClusterscopePdf: loadPdf } satisfies WindowWithPdfs)
}

/** Resolves to undefined if this page is no copy, or if its opener is closed, has another origin or lacks the PDF. */
export async function loadPdfOfOpener(file: string): Promise<Uint8Array | undefined> {
  try {
    const opener = isAppCopyIframe ? window.parent : speakerViewWindowId === null ? undefined : window.opener
    const bytes = opener === window ? undefined : await (opener as WindowWithPdfs)?.loadClusterscopePdf?.(file)
    // An array of another window is no instance of this window's `Uint8Array`.
    return bytes && new Uint8Array(bytes)
  } catch {
    return undefined
  }
}
