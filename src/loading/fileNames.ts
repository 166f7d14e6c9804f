// The kinds of files that are not text, so that `findFileKind` cannot read them.

export const isPdfFile = ({ name, type }: Pick<File, 'name' | 'type'>): boolean =>
  /\.pdf$/i.test(name) || type === 'application/pdf'

export const isZipFileName = ({ name }: Pick<File, 'name'>): boolean => /\.zip$/i.test(name)

/** Whether the file is from PowerPoint, Keynote or LibreOffice Impress. */
export const isPresentationFile = ({ name }: Pick<File, 'name'>): boolean =>
  /\.(?:p(?:pt|ps|ot)[xm]?|key|f?odp)$/i.test(name)
