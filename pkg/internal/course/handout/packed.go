package handout

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// packedPictures is the file in which the program embeds a course's pictures. A pattern for the pictures
// themselves would embed private ones too, and would not compile in a course that has none.
const packedPictures = layout.Blank + "/pictures.json"

// PackPictures stores the list's pictures where a program that is built at root embeds them.
func (l *List) PackPictures(root string) error {
	path := filepath.Join(root, packedPictures)
	if len(l.Pictures) == 0 {
		return os.RemoveAll(path)
	}
	data, err := json.MarshalIndent(l.Pictures, "", " ")
	if err != nil {
		return err
	}
	return update.Write(path, data)
}

// PackedPictures returns the pictures that [List.PackPictures] has stored at root, by path.
func PackedPictures(root string) (pictures map[string][]byte, err error) {
	data, err := os.ReadFile(filepath.Join(root, packedPictures))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(data, &pictures)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read (%w): run release in the clone, and build the program again", packedPictures, err)
	}
	return pictures, nil
}

// UnpackPictures writes the pictures that are packed at root to their paths below it.
func UnpackPictures(root string) error {
	pictures, err := PackedPictures(root)
	if err != nil {
		return err
	}
	for name, data := range pictures {
		if err := update.Write(filepath.Join(root, name), data); err != nil {
			return err
		}
	}
	return nil
}
