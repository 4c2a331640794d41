"""Builds the wheel without setuptools, so that the example needs no package index."""

from pathlib import Path
from zipfile import ZipFile

WHEEL = "sitectl-1-py3-none-any.whl"
METADATA = {
    "METADATA": "Metadata-Version: 2.1\nName: sitectl\nVersion: 1\n",
    "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "entry_points.txt": "[console_scripts]\nsitectl = sitectl.cli:main\n",
    "RECORD": "",
}


def build_wheel(wheel_directory, config_settings=None, metadata_directory=None):
    with ZipFile(Path(wheel_directory, WHEEL), "w", strict_timestamps=False) as wheel:
        for path in Path("sitectl").rglob("*"):
            wheel.write(path)
        for name, text in METADATA.items():
            wheel.writestr(f"sitectl-1.dist-info/{name}", text)
    return WHEEL
