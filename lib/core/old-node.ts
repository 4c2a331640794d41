// Imported first by the library. The command line changes to the Node that comes along; a program can only be told.
// It goes on, as it may do no more than describe scenarios.
if (Number.parseInt(process.versions.node, 10) < 24) {
  console.error(
    `blackstart: expected Node 24 or later, found ${process.versions.node}\n  next: start your program with \`npx node\` or from an npm script: those find the Node that comes along.`,
  );
}
